import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { example, NODE_TEST } from '../operator-api/examples-setup.ts'
import { followedRun } from './followed-run.ts'
import { makeProject } from './project.ts'

test.serial('the example for node:test runs and names only the test of HSMLAB_TEST', async (t) => {
  const suite = await followedRun(t, await makeProject(t, { AWS_PROFILE: undefined, AWS_ENDPOINT_URL_KMS: undefined }))
  const HSMLAB_TEST = 'the SDK repeats a throttled call'
  const { steps, text } = await suite({ HSMLAB_TEST }, NODE, ...NODE_TEST, example('node-test/kms.test.js'))
  t.deepEqual(steps, [`begin ${HSMLAB_TEST}`], text)
  t.regex(text, /^# pass 1\n# fail 0\n.*\n# skipped 3$/m)
})
