import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { makeProject } from '../kits/project.ts'
import { bin } from '../support/instance.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { example, NODE_TEST, twice } from './examples-setup.ts'

test.serial('the example for node:test passes twice', async (t) => {
  for (const text of await twice(t, {}, NODE, ...NODE_TEST, example('node-test/kms.test.js'))) {
    t.regex(text, /^# pass 4$/m)
  }
})

test.serial('the example for pytest passes twice', async (t) => {
  if (!hasTools(t, 'pytest with PyKCS11', 'boto3', 'libhsmlab_pkcs11.so')) return
  const env = { PYTHONPATH: toolOf(t, 'boto3'), PYTHONDONTWRITEBYTECODE: '1' }
  const pytest = ['-m', 'pytest', '-p', 'no:cacheprovider', example('pytest')]
  for (const text of await twice(t, { env }, toolOf(t, 'pytest with PyKCS11'), ...pytest)) t.regex(text, /= 5 passed/)
})

test.serial('the example for JUnit 5 passes, and a profile counts its calls', async (t) => {
  if (!hasTools(t, 'junit5', 'cloudhsm-jce.jar')) return
  const project = await makeProject(t, { HSMLAB: bin('hsmlab') })
  const { text, countOf } = await project.profile(example('junit/run'))
  t.regex(text, / 4 tests successful/)
  t.is(countOf('C_GenerateKeyPair'), 4)
})
