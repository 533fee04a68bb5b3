import test from 'ava'
import { commandPaths, COMMANDS, pathParameters } from './commands.ts'
import { INPUTS, MANAGED_FOLDERS, OUTPUT_CASES } from './outputs.ts'

test('every command says how it treats a lived-in instance', (t) => {
  t.deepEqual(Object.keys(COMMANDS).toSorted(), commandPaths().toSorted(), 'Classify it in test/harm/commands.ts.')
})

test('every path that a command writes to has a case', (t) => {
  t.deepEqual(
    OUTPUT_CASES.flatMap(({ options }) => options).toSorted(),
    pathParameters()
      .filter((each) => !INPUTS.test(each) && !MANAGED_FOLDERS.test(each))
      .toSorted(),
    'Classify it in test/harm/outputs.ts.',
  )
})
