import test from 'ava'
import { ENTRY_POINTS, probeThrough, REACHED } from './entry-points.ts'
import { ALL_SETTINGS } from './settings.ts'

for (const [name, entryPoint] of Object.entries(ENTRY_POINTS)) {
  test(`with ${name}, three AWS clients reach the instance from a shell that has all settings of a company`, async (t) => {
    const probe = await probeThrough(t, entryPoint)
    if (probe === undefined) return
    const { result, output } = await probe(ALL_SETTINGS)
    t.deepEqual(result, REACHED, output)
    t.is(output.match(/^hsmlab: .*AWS_ENDPOINT_URL_KMS.* are ignored/gm)?.length, 1, output)
  })
}
