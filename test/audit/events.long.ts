import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { requireTool } from '../support/tools.ts'
import { compareWithClients, outage, partition, recovery } from './client-ledger.ts'
import { compareWithLedger } from './event-ledger.ts'

const INCIDENTS = [outage, partition, recovery]

const FAULTS = [
  'kill-az ZONE',
  'pause-az ZONE',
  'kill-hsm HSM',
  'tamper HSM --yes',
  'clock-skew ZONE --millis 3600000',
  'kill-service controller',
  'pause-service region',
  'kill-service audit',
]

test.serial('events agree with a ledger through killed services and a replaced HSM, in one process', async (t) => {
  await compareWithLedger(t, await startInstance(t, { permanent: true }), FAULTS)
})

test.serial('events agree with a ledger over NATS, and a follower names the unreachable logs', async (t) => {
  const binary = requireTool(t, 'nats-server')
  if (binary === undefined) return
  process.env['HSMLAB_NATS_SERVER'] = binary
  const notes = await compareWithLedger(
    t,
    await startInstance(t, { permanent: true, args: ['--nats', 'local'] }),
    FAULTS,
  )
  if (notes === undefined) return
  for (const log of ['controller', 'kms', 'us-east-1']) t.regex(notes, new RegExp(`Unreachable logs.*: ${log}`))
  t.notRegex(notes, /was reset|no longer exist/)
})

test.serial('replay and the audit agree with real clients through repeated incidents, in one process', async (t) => {
  await compareWithClients(t, await startInstance(t, { permanent: true, args: ['--no-key-availability-check'] }), [
    ...INCIDENTS,
    ...INCIDENTS,
  ])
})

test.serial('replay and the audit agree with real clients over NATS', async (t) => {
  const binary = requireTool(t, 'nats-server')
  if (binary === undefined) return
  process.env['HSMLAB_NATS_SERVER'] = binary
  const args = ['--no-key-availability-check', '--nats', 'local']
  await compareWithClients(t, await startInstance(t, { permanent: true, args }), INCIDENTS)
})
