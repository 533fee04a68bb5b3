import test from 'ava'
import { startWriteLoad } from '../support/audit/write-load.ts'
import { startInstance } from '../support/instance.ts'
import { hasLoadTools, readEverything } from './busy-setup.ts'

test('readers of a busy instance raise no alarm, and see every acknowledged use', async (t) => {
  if (!hasLoadTools(t)) return
  const instance = await startInstance(t, { permanent: true })
  const load = await startWriteLoad(t, instance)
  await readEverything(t, instance, load)
  await load.stop()
})
