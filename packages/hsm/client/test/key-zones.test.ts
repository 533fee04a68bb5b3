import test, { type ExecutionContext } from 'ava'
import { CKM } from '@hsmlab/pkcs11'
import { ABSENT_MILLIS } from '../src/limits.ts'
import { refuse } from './scripted/scripted-api.ts'
import { scriptedCluster } from './scripted/scripted-cluster.ts'
import { countsOf, outcome, script } from './scripted/scripts.ts'

/** A cluster with one HSM in zone 0, and one in each of `moreZones`. `generate` creates a key that `zones` zones must have. */
const clusterWith = async (t: ExecutionContext, moreZones: ReadonlyArray<number>) => {
  const cluster = scriptedCluster({ hsms: 1 })
  const { clock, memberAt, settled } = cluster
  t.teardown(() => settled(cluster.client.close()))
  const added = moreZones.map((zone, i) => ({ ...memberAt(i + 1), availabilityZone: memberAt(zone).availabilityZone }))
  const membership = cluster.signed(2, [memberAt(0), ...added])
  Object.assign(cluster.hsms[0]!, { membership, membershipVersion: 2 })
  const hsms = [...cluster.hsms, ...added.map((member) => cluster.addHsm(member, membership))]
  await clock.advance(500)
  const application = await cluster.loggedIn()
  await clock.advance(500)
  const generate = async (zones: number): Promise<string> =>
    outcome(
      await settled(application.generateKey({ CKA_TOKEN: true }, { mechanism: CKM.CKM_AES_KEY_GEN, tag: 0, zones })),
    )
  return { hsms, clock, generate }
}

test('two HSMs in one zone create no key that needs two zones', async (t) => {
  const { hsms, generate } = await clusterWith(t, [0])
  t.regex(await generate(2), /^CKR_FUNCTION_FAILED: .* Nothing was created/)
  t.deepEqual(countsOf(hsms, 'generateKey'), [0, 0])
  t.is(await generate(1), 'OK')
})

test('a key that needs two zones is deleted again if it reaches only two HSMs of one zone', async (t) => {
  const { hsms, generate } = await clusterWith(t, [0, 1, 1])
  const creatorZone = () => hsms.find(({ counts }) => counts('generateKey') > 0)?.member.availabilityZone
  script(hsms, 'insertKey', (_, i) =>
    hsms[i]!.member.availabilityZone === creatorZone() ? 'usual' : refuse('CKR_DEVICE_MEMORY'),
  )
  t.regex(await generate(2), /^CKR_FUNCTION_FAILED: .* was deleted again/)
  t.true(hsms.every(({ keys }) => keys.size === 0))
})

test('a key that needs two zones waits for a silent zone, although two HSMs have it', async (t) => {
  const { hsms, clock, generate } = await clusterWith(t, [0, 1, 1])
  script(hsms, 'extractKey', (_, i) => {
    for (const hsm of hsms) hsm.cut = hsm.member.availabilityZone !== hsms[i]!.member.availabilityZone
    clock.after(ABSENT_MILLIS / 2, () => {
      for (const hsm of hsms) hsm.cut = false
    })
    return 'usual'
  })
  t.is(await generate(2), 'OK')
  t.true(hsms.filter(({ keys }) => keys.size === 1).length > 2)
})
