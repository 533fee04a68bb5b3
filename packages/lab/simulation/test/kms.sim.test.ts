import test from 'ava'
import { ground } from '../src/ground.ts'
import { runKmsHistory } from '../src/kms/kms-history.ts'

const SEEDS = 8

test('every KMS ciphertext can be decrypted after crashes of HSMs and of KMS', async (t) => {
  let [handedOut, refused] = [0, 0]
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const history = await runKmsHistory(ground, `kms ${seed}`)
    t.deepEqual(history.violations, [], `seed ${seed}`)
    handedOut += history.handedOut
    refused += history.refused
  }
  t.log(`${handedOut} ciphertexts, ${refused} calls refused meanwhile`)
  t.true(handedOut > 10 * SEEDS && refused > 0)
})
