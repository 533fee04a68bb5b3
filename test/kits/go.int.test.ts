import { delimiter, dirname, join } from 'node:path'
import test from 'ava'
import { SH } from '@hsmlab/ports/programs'
import { filesUnder, read, root } from '../support/repository.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { followedRun } from './followed-run.ts'
import { makeProject } from './project.ts'

const REFUSED = `//go:build hsmlab

package orders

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
  const { status, text, countOf } = await project.profile(go, 'test', '-tags=hsmlab', '-v', '-vet=all')
  t.is(status, 1, text)
  t.deepEqual(text.match(/^--- \w+/gm)?.toSorted(), ['--- FAIL', '--- PASS', '--- PASS'], text)
  t.regex(text, /hsmlab_test\.go:\d+: hsmlab refused 1 call:.*alias\/missing/s)
  t.is(countOf('kms:Encrypt'), 3)
  t.deepEqual([project.strayRequests(), await project.instanceFolders()], [0, []])
  t.is((await project.run(toolOf(t, 'env'), 'gofmt', '-l', '.')).text, '')

  const HSMLAB_TEST = 'TestEncryptionSurvivesAFailedCall'
  const selected = await (await followedRun(t, project))({ HSMLAB_TEST }, go, 'test', '-tags=hsmlab')
  t.deepEqual([selected.status, selected.steps], [0, [`begin ${HSMLAB_TEST}`]], selected.text)

  await project.removeRetry('kms_test.go')
  t.regex(
    (await project.run(go, 'test', '-tags=hsmlab', '-run', HSMLAB_TEST)).text,
    /--- FAIL.*KMSInvalidStateException/s,
  )

  const [, shown = 'no code'] = /^```go\n(.*?)^```/ms.exec(read('docs/testing/go.md')) ?? []
  t.true(read('examples/go/kms_test.go').includes(shown), 'the manual shows a test of the example')
})

test("go test needs no hsmlab without the tag, and the guide's job fails unless the tests ran", async (t) => {
  if (!hasTools(t, 'go')) return
  const project = await makeProject(t, {
    PATH: `${dirname(toolOf(t, 'go'))}:/usr/bin:/bin`,
    GOFLAGS: '-vet=off',
    GOPROXY: 'off',
  })
  await project.copy(...filesUnder('examples/go'))
  await project.write('own_test.go', 'package orders\nimport "testing"\nfunc TestOwn(t *testing.T) {}')
  const usual = await project.run(toolOf(t, 'go'), 'test', '-v')
  t.deepEqual([usual.status, usual.text.match(/^--- \w+: \w+/gm)], [0, ['--- PASS: TestOwn']], usual.text)

  const [, job = 'false'] = /^```sh\n(.*?)^```/ms.exec(read('docs/testing/go.md')) ?? []
  const statusOf = async (lines: string) =>
    (await project.run(SH, '-ec', `PATH=$PWD/node_modules/.bin:${dirname(process.execPath)}:$PATH\n${lines}`)).status
  t.is(await statusOf(job), 0)
  t.is(await statusOf(job.replace('-tags hsmlab', '')), 1)
  t.is(await statusOf(`export HSMLAB_TEST=TestEncryptionSurvivesAFailedCall\n${job}`), 1)
})
