import { PassThrough } from 'node:stream'
import test from 'ava'
import { searchProgress } from '../../src/hsmlab/chaos/search-progress.ts'

test('a log gets each kind of finding once, and lines while a run waits', async (t) => {
  const log = new PassThrough({ encoding: 'utf8' })
  const { show, stop } = searchProgress(log, 1)
  t.teardown(stop)
  const findings = [{ kind: 'hangs/error', sentence: 'It hangs.' }]
  show({ done: 1, planned: 9, findings })
  show({ done: 2, planned: 9, findings })
  let text = ''
  for await (const chunk of log.iterator({ destroyOnReturn: false }))
    if ((text += String(chunk)).split('\n').length > 3) break
  t.regex(
    text,
    /^Found, and not confirmed yet: It hangs\.\n(2 of 9 faults tried, 1 finding so far\. Time left: .*\n){2}/,
  )
})
