import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { auditIsComplete } from '../support/nats-services.ts'
import { requireTool } from '../support/tools.ts'
import { localJourney } from './journey.ts'

test('a key pair and a cluster are restored over NATS, and the audit stays complete', async (t) => {
  const binary = requireTool(t, 'nats-server')
  if (binary === undefined) return
  process.env['HSMLAB_NATS_SERVER'] = binary
  const instance = await startInstance(t, { permanent: true, args: ['--nats', 'local'] })
  await localJourney(t, instance)
  await auditIsComplete(t, instance)
})
