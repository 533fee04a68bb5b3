import { isDeepStrictEqual } from 'node:util'
import test from 'ava'
import { besideInstance, ENTRY_POINTS, probeThrough, REACHED } from './entry-points.ts'
import { SETTINGS } from './settings.ts'

for (const [name, entryPoint] of Object.entries(ENTRY_POINTS)) {
  test.serial(`with ${name}, no single setting leads an AWS client away from the instance`, async (t) => {
    const probe = await probeThrough(t, entryPoint)
    if (probe === undefined) return
    for (const [title, setting] of Object.entries(SETTINGS)) {
      const { result, output } = await probe(setting)
      t.deepEqual(result, REACHED, `${title}: ${output}`)
    }
  })
}

test.serial('the settings do lead a client away if only an endpoint, a Region and access keys are added', async (t) => {
  const line = besideInstance(
    `eval "$(hsmlab env | grep -E 'AWS_(ENDPOINT_URL|.*REGION|.*ACCESS_KEY.*)=')" && "$PROBE"`,
  )
  const probe = await probeThrough(t, { line })
  if (probe === undefined) return
  for (const [title, setting] of Object.entries(SETTINGS)) {
    t.is(isDeepStrictEqual((await probe(setting)).result, REACHED), setting.isHarmless === true, title)
  }
})
