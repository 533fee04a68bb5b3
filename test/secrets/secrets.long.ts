import test from 'ava'
import { eavesdrop } from '../support/bus/eavesdropper.ts'
import { overNats, startNats } from '../support/nats.ts'
import { makeHome, up } from '../support/instance.ts'
import { looksEverywhere } from '../support/secrets/look-everywhere.ts'

test.serial('an instance over NATS leaks no password or key into files, messages or responses', async (t) => {
  const server = await startNats(t)
  if (server === undefined) return
  const { heard } = await eavesdrop(t, server)
  const home = await makeHome(t)
  const instance = { ...home, ...(await up(t, home, ...overNats(server))) }
  await looksEverywhere(t, instance, server.folder, heard)
  t.true(heard().length > 1000)
})
