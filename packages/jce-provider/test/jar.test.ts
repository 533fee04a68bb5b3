import { readFileSync } from 'node:fs'
import test from 'ava'
import { requireProgram } from '@hsmlab/ports/programs'
import { jceProvider } from '../src/index.ts'

/** The public classes that every CloudHSM program imports. */
const CLASSES = [
  'provider/CloudHsmProvider',
  'provider/attributes/KeyAttributesMap',
  'jni/exception/AddAttributeException',
]

test('the jar contains the classes that CloudHSM programs import', (t) => {
  const jar = requireProgram(t, 'cloudhsm-jce.jar', jceProvider)
  if (jar === undefined) return
  const names = readFileSync(jar).toString('latin1')
  for (const name of CLASSES) t.true(names.includes(`com/amazonaws/cloudhsm/jce/${name}.class`), name)
})
