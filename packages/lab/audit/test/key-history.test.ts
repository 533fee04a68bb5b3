import test from 'ava'
import { awsActions } from '../src/actions/aws-actions.ts'
import { logs, memoryLog } from './support/memory-logs.ts'

test('a damaged log of trails is reported, because it may have recorded lost events', async (t) => {
  const damage = { code: 'LogDamaged', message: 'The log is damaged.' }
  const sources = [memoryLog('cloudtrail', [], { broken: damage }), memoryLog('cloudtrail-events', [])]
  t.deepEqual(await awsActions(logs(sources), [], {}, () => undefined), {
    gaps: [],
    broken: [{ log: 'cloudtrail', ...damage }],
  })
})
