import test from 'ava'
import { losesAndRegains, SUBNET } from '../support/client-place.ts'
import { startInstance } from '../support/instance.ts'
import { requireTool } from '../support/tools.ts'

const PLACE = ['--client-subnet', SUBNET]

test('revoking a rule of the security group cuts programs off, and authorizing it reconnects them', async (t) => {
  const command = requireTool(t, 'aws')
  if (command !== undefined) await losesAndRegains(t, command, await startInstance(t, { args: PLACE }))
})
