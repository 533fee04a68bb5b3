import { delimiter, dirname, join } from 'node:path'
import test from 'ava'
import { filesUnder, read, root } from '../support/repository.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { followedRun } from './followed-run.ts'
import { makeProject } from './project.ts'

const REFUSED = `package orders

import "testing"

func TestRefused(t *testing.T) {
	freshCluster(t)
	kms(t, "DescribeKey", \`{"KeyId": "alias/missing"}\`)
	t.Fail()
}
`

test('the recipe for Go runs under a profile, logs the refusals of a failed test, and is formatted', async (t) => {
  if (!hasTools(t, 'go', 'env')) return
  const go = toolOf(t, 'go')
  const PATH = [join(root, 'node_modules/.bin'), dirname(go), process.env['PATH']].join(delimiter)
  const project = await makeProject(t, { PATH, GOPROXY: 'off' })
  await project.copy(...filesUnder('examples/go'))
  await project.write('refused_test.go', REFUSED)
  const { status, text, countOf } = await project.profile(go, 'test', '-v', '-vet=all')
  t.is(status, 1, text)
  t.deepEqual(text.match(/^--- \w+/gm)?.toSorted(), ['--- FAIL', '--- PASS', '--- PASS'], text)
  t.regex(text, /hsmlab_test\.go:\d+: hsmlab refused 1 call:.*alias\/missing/s)
  t.is(countOf('kms:Encrypt'), 3)
  t.deepEqual([project.strayRequests(), await project.instanceFolders()], [0, []])
  t.is((await project.run(toolOf(t, 'env'), 'gofmt', '-l', '.')).text, '')

  const HSMLAB_TEST = 'TestEncryptionSurvivesAFailedCall'
  const selected = await (await followedRun(t, project))({ HSMLAB_TEST }, go, 'test')
  t.deepEqual([selected.status, selected.steps], [0, [`begin ${HSMLAB_TEST}`]], selected.text)

  await project.removeRetry('kms_test.go')
  t.regex((await project.run(go, 'test', '-run', HSMLAB_TEST)).text, /--- FAIL.*KMSInvalidStateException/s)

  const [, shown = 'no code'] = /^```go\n(.*?)^```/ms.exec(read('docs/guides/go.md')) ?? []
  t.true(read('examples/go/kms_test.go').includes(shown), 'the manual shows a test of the example')
})
