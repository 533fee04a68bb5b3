import test from 'ava'
import { interruptBySignal } from './interruptions.ts'

test('Ctrl-C during the restore of a key leaves no clone', async (t) => {
  t.is(await interruptBySignal(t, '--key', { signal: 'SIGINT', step: 'CreateCluster', nth: 1 }), 'undone')
})

test('the same command completes a replacement that was killed while the key store moved', async (t) => {
  t.is(await interruptBySignal(t, '--replace', { signal: 'SIGKILL', step: 'UpdateCustomKeyStore', nth: 1 }), 'repeated')
})
