import test from 'ava'
import { ruleNote } from '../src/index.ts'

test("a rule's note follows a sentence, and never a command that users copy", (t) => {
  const note = '[AWS rule weak-ecdsa-hash; --allow-rule turns it off]'
  t.is(ruleNote('weak-ecdsa-hash'), note)
  t.is(ruleNote('weak-ecdsa-hash', 'Use a longer hash.'), `Use a longer hash. ${note}`)
  t.is(ruleNote('weak-ecdsa-hash', 'Run: configure-cli --help'), `${note} Run: configure-cli --help`)
})
