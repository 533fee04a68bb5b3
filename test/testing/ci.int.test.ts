import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import test from 'ava'
import { parse } from 'yaml'
import { NODE } from '@hsmlab/ports/programs'
import { temporaryFolder } from '../support/ci/machine.ts'
import { pageFiles } from '../support/ci/page-files.ts'
import { filesUnder, read } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, requireTool, toolOf } from '../support/tools.ts'

/** Validates the files in docs/testing/ci.md against the rules of both CI systems. */

type Linter = Readonly<{
  createLinter: () => Promise<(text: string, path: string) => ReadonlyArray<Readonly<{ message: string }>>>
}>

test('actionlint accepts the workflows of the page, the repository and its examples', async (t) => {
  const path = requireTool(t, 'actionlint')
  if (path === undefined) return
  const { createLinter } = (await import(pathToFileURL(path).href)) as Linter
  const workflows = pageFiles().filter((file) => file.path.startsWith('.github/'))
  t.is(workflows.length, 6)
  const own = [
    ...filesUnder('.github/workflows'),
    'examples/compose/workflow.yml',
    'examples/node-service/workflow.yml',
  ].map((file) => ({
    path: file,
    text: read(file),
  }))
  // The linter's WebAssembly can crash when one instance checks several files.
  for (const file of [...workflows, ...own]) t.deepEqual((await createLinter())(file.text, file.path), [], file.path)
})

test('every workflow of the page that runs npm sets up Node 26 first', (t) => {
  const workflows = pageFiles().filter(({ path, text }) => path.startsWith('.github/') && text.includes('npm '))
  t.is(workflows.length, 4)
  for (const { path, text } of workflows) t.regex(text, /node-version: 26\n +- run: npm ci\n/, path)
})

test('the page links to every example, and to the job that hsmlab init writes', (t) => {
  const page = read('docs/testing/ci.md')
  for (const path of [...filesUnder('examples/ci'), 'examples/init/workflow.yml'])
    t.true(page.includes(`/${path})`), path)
})

test('publishing waits for CI and the long tests', (t) => {
  type Jobs = Readonly<Record<string, Readonly<{ needs?: ReadonlyArray<string>; uses?: string }>>>
  const { jobs } = parse(read('.github/workflows/release.yml')) as Readonly<{ jobs: Jobs }>
  t.deepEqual(
    jobs['publish']?.needs?.flatMap((name) => jobs[name]?.uses ?? []),
    ['./.github/workflows/ci.yml', './.github/workflows/long.yml'],
  )
})

test("the GitLab files of the page match GitLab's schema", async (t) => {
  const tool = requireTool(t, 'gitlab-ci-local')
  if (tool === undefined || !hasTools(t, 'git')) return
  const files = pageFiles().filter(({ path }) => path === '.gitlab-ci.yml')
  t.is(files.length, 3)
  for (const { path, text } of files) {
    const folder = await temporaryFolder(t)
    await writeFile(join(folder, path), text)
    await run(toolOf(t, 'git'), ['init', '--quiet'], { cwd: folder })
    const checked = await run(NODE, [tool, '--list'], { cwd: folder })
    t.is(checked.status, 0, checked.text)
    t.regex(checked.text, /json schema validated/)
  }
})
