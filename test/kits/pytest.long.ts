import { rm } from 'node:fs/promises'
import { delimiter } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { makeProject, missingOutput, type Project } from './project.ts'

const PAGE = 'docs/guides/pytest.md'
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
      const { text } = await run(python, ['-m', 'pytest', '-n', '2'], { cwd: project.folder, env })
      t.is(missingOutput(PAGE, 'pytest -n 2', text), undefined, `${round} run: ${text}`)
    }
    t.deepEqual([project.strayRequests(), await project.instanceFolders()], [0, []])
  })
}

test.serial('explore reaches the calls of a suite that uses the plug-in and xdist', async (t) => {
  if (!hasTools(t, 'pytest with xdist', 'boto3')) return
  const python = toolOf(t, 'pytest with xdist')
  const project = await makeProject(t, { PYTHONPATH: ['site', toolOf(t, 'boto3')].join(delimiter) })
  await project.run(python, ...PIP, root)
  await project.write('test_key.py', 'import boto3\ndef test_key(): boto3.client("kms").create_key()\n')
  const search = ['chaos', 'explore', '--json', '--only', 'lost-answer', '--jobs', '1', '--timeout', '50s']
  const { text } = await project.run(NODE, bin('hsmlab'), ...search, '--', python, '-m', 'pytest', '--hsmlab', '-n2')
  t.regex(text, /"leaves-more\/kms-key"/)
})
