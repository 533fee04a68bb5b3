import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { delimiter } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { makeProject, missingOutput, type Project } from './project.ts'

const PAGE = 'docs/testing/pytest.md'
const PIP = ['-m', 'pip', 'install', '--no-index', '--no-deps', '--target', 'site']

const SOURCES = {
  // The plug-in needs no build, so the scripts that compile hsmlab's libraries are left out.
  'the npm package': async (t: ExecutionContext, project: Project) => {
    const { stdout } = await project.run(toolOf(t, 'npm'), 'pack', '--silent', '--ignore-scripts', root)
    await project.run(toolOf(t, 'tar'), '-xzf', stdout.toString().trim())
    return './package'
  },
  // pip takes the last commit.
  'the git URL': async () => `git+file://${root}`,
}

for (const [name, sourceFor] of Object.entries(SOURCES)) {
  test.serial(`pip installs the plug-in from ${name}, and the suite of the manual runs twice`, async (t) => {
    if (!hasTools(t, 'pytest with xdist', 'boto3', 'git', 'npm', 'tar')) return
    const python = toolOf(t, 'pytest with xdist')
    const project = await makeProject(t)
    const installed = await project.run(python, ...PIP, await sourceFor(t, project))
    t.is(installed.status, 0, installed.text)
    await rm(project.file('package'), { recursive: true, force: true })
    await project.writeFilesOf(PAGE)
    const env = { ...project.env, PYTHONPATH: [project.file('site'), toolOf(t, 'boto3')].join(delimiter) }
    for (const round of ['first', 'second']) {
      const { text } = await run(python, ['-m', 'pytest', '--hsmlab', '-n', '2', 'test_orders.py'], {
        cwd: project.folder,
        env,
      })
      t.is(missingOutput(PAGE, 'pytest --hsmlab -n 2 test_orders.py', text), undefined, `${round} run: ${text}`)
    }
    t.deepEqual([project.strayRequests(), await project.instanceFolders()], [0, []])
  })
}

const SUITE = `import os, boto3, pytest
from botocore.config import Config

@pytest.fixture
def s3():
    client = boto3.client("s3", config=Config(retries={"mode": "standard", "total_max_attempts": 2}))
    client.create_bucket(Bucket="vault")
    return client

def load_key(s3):
    try:
        return s3.get_object(Bucket="vault", Key="key")["Body"].read()
    except Exception:
        key = os.urandom(16)
        s3.put_object(Bucket="vault", Key="key", Body=key)
        return key

def test_upload(s3):
    open("ran", "a").write("upload\\n")
    s3.put_object(Bucket="vault", Key="note", Body=b"text")
    assert s3.get_object(Bucket="vault", Key="note")["Body"].read() == b"text"

def test_key_is_kept(s3):
    assert load_key(s3) == load_key(s3)
`

test.serial(
  'explore names the test that loses a key, reruns only that test, and lists a test that merely fails',
  async (t) => {
    if (!hasTools(t, 'pytest with xdist', 'boto3')) return
    const python = toolOf(t, 'pytest with xdist')
    const project = await makeProject(t, { PYTHONPATH: ['site', toolOf(t, 'boto3')].join(delimiter) })
    await project.run(python, ...PIP, root)
    await project.write('test_key.py', SUITE)
    const hsmlab = (...args: string[]) => project.run(NODE, bin('hsmlab'), 'chaos', ...args)
    const { text } = await hsmlab(
      'explore',
      '--only',
      's3:GetObject,persistent',
      '--',
      python,
      '-m',
      'pytest',
      '--hsmlab',
      '-n',
      '2',
    )
    t.regex(
      text,
      /^1\. When s3:GetObject #\d .* in test_key\.py::test_key_is_kept, the test fails \(exit 1\), and S3 object vault\/key is replaced, although the program could not read it\./m,
    )
    t.regex(text, /not findings, because.*\n {3}test_key\.py::test_upload fails when s3:GetObject #1/)
    t.regex(text, /^1 finding\./m)
    await rm(project.file('ran'))
    const repeated = await hsmlab('run', 'hsmlab-reports/explore-loses-data-s3-object.yaml')
    t.regex(repeated.text, /is replaced, although/)
    t.false(existsSync(project.file('ran')))
  },
)
