import test from 'ava'
import { memoryRegion } from './support/memory-region.ts'

for (const [mode, strict, quota] of [
  ['by default', false, 50],
  ['in strict mode', true, 20],
] as const) {
  test(`${mode}, Redshift allows ${quota} subnet groups`, async (t) => {
    const { ask, close } = await memoryRegion('redshift', strict).open()
    t.teardown(close)
    const create = (i: number) =>
      ask('CreateClusterSubnetGroup', {
        ClusterSubnetGroupName: `group-${i}`,
        Description: 'any',
        SubnetIds: ['subnet-a1'],
      })
    for (let i = 0; i < quota; i++) t.is(typeof (await create(i)), 'object')
    t.regex(JSON.stringify(await create(quota)), /^"ClusterSubnetGroupQuotaExceeded/)
  })
}
