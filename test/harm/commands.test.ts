import test from 'ava'
import { commandPaths, COMMANDS } from './commands.ts'

test('every command says how it treats a lived-in instance', (t) => {
  t.deepEqual(Object.keys(COMMANDS).toSorted(), commandPaths().toSorted(), 'Classify it in test/harm/commands.ts.')
})
