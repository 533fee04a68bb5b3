import test from 'ava'
import { utf8Bytes } from '@hsmlab/base'
import { REGION_LOGS } from '@hsmlab/region/services'
import { EVENT_LINES, logKindOf } from '../../packages/lab/audit/src/events/lines/all-lines.ts'
import { GOLDEN, goldenLines } from '../../packages/lab/audit/test/support/golden-logs.ts'
import { listing } from '../../packages/lab/audit/test/support/listing.ts'
import { logs, memoryLog } from '../../packages/lab/audit/test/support/memory-logs.ts'
import { call, logsOf } from '../../packages/lab/audit/test/support/script.ts'
import { read } from '../support/repository.ts'
import { generatedFiles } from './generated-files.ts'
import { typeErrors } from './type-errors.ts'

test.serial('the reference and the declarations of hsmlab/events have the members of the line tables', (t) => {
  t.timeout(180_000)
  for (const [path, text] of generatedFiles())
    t.is(read(path), text, `${path} is stale. Regenerate it with: npm run docs:appendix`)
})

test('each log of the Region has a line table', (t) => {
  for (const log of REGION_LOGS) t.true(EVENT_LINES.has(log), log)
})

test.serial('the data of every golden event has exactly its declared type', async (t) => {
  const sources = [
    ...GOLDEN.map(([log = '', file = '']) =>
      logs([
        memoryLog(
          log,
          goldenLines(file).map((line) => utf8Bytes(line)),
        ),
      ]),
    ),
    logsOf([call('Sign'), call('Sign', { errorCode: 'DisabledException' })]),
  ]
  const listings = await Promise.all(sources.map((each) => listing(each, { hasRoutine: true })))
  const values = listings
    .flatMap(({ events }) => events)
    .map(({ log, type, description }) => [`EventData['${logKindOf(log)}']['${type}']`, description.data] as const)
  t.true(values.length > 200)
  t.deepEqual(await typeErrors(t, values), [])
})

test.serial('the check of the types finds a missing, an undeclared and a wrong member', async (t) => {
  const values = [{}, { bootCounter: 1, more: 1 }, { bootCounter: '1' }]
  const errors = await typeErrors(
    t,
    values.map((value) => ["EventData['hsm']['HsmBooted']", value]),
  )
  t.is(errors.length, values.length)
})
