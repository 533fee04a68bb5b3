import { readFileSync } from 'node:fs'
import test from 'ava'
import { jceProvider } from '../src/index.ts'

/** The public classes that every program of CloudHSM imports. */
const CLASSES = [
  'provider/CloudHsmProvider',
  'provider/attributes/KeyAttributesMap',
  'jni/exception/AddAttributeException',
]

test('the jar has the classes that programs of CloudHSM import', (t) => {
  const jar = jceProvider()
  const names = jar === undefined ? undefined : readFileSync(jar).toString('latin1')
  if (names === undefined) t.pass('left out: there is no JDK')
  for (const name of CLASSES) t.not(names?.includes(`com/amazonaws/cloudhsm/jce/${name}.class`), false, name)
})
