import { readFileSync } from 'node:fs'
import test from 'ava'
import { EVENT_LINES } from '@hsmlab/audit'
import { subjects } from '@hsmlab/protocol'
import { REGION_LOGS } from '@hsmlab/region/services'

const page = readFileSync(new URL('../../../../docs/reference/events.md', import.meta.url), 'utf8')

test('docs/reference/events.md has the current logs', (t) => {
  for (const log of EVENT_LINES.keys()) t.regex(page, new RegExp(`^\\| \`${log}(-…)?\``, 'm'))
  for (const log of REGION_LOGS) t.true(EVENT_LINES.has(log), log)
})

test('docs/reference/events.md has exactly the subjects of the bus', (t) => {
  const any = { hsmId: '*', availabilityZone: '*', toString: () => '*' } as never
  const inCode = Object.values(subjects).map((each) => (typeof each === 'string' ? each : each(any, any)))
  const onPage = [...page.matchAll(/`hsmlab(?:-feed)?\.(.*?)`/g)].map(([, each = '']) =>
    each.replaceAll(/[A-Z]+/g, '*'),
  )
  t.deepEqual(onPage.toSorted(), inCode.toSorted())
})
