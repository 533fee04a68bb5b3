import { mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { html, htmlPage } from '@hsmlab/html-report'
import { junitXml } from '../../src/report/junit.ts'
import { removeReports, removeScenarioReports } from '../../src/run/remove-reports.ts'

/** A folder with `app.yaml`, and with earlier reports of it and of another file. */
const earlierRun = async (t: ExecutionContext, source: string) => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-reports-'))
  t.teardown(() => rm(folder, { recursive: true, force: true }))
  const [file, reportFolder] = [join(folder, 'app.yaml'), join(folder, 'reports')]
  await mkdir(reportFolder)
  await writeFile(file, source)
  for (const [name, of] of Object.entries({ shop: file, 'shop-2': file, app: 'other.yaml' })) {
    await writeFile(
      join(reportFolder, `${name}.json`),
      JSON.stringify({ version: 1, verdict: 'passed', subject: 'hsmlab', scenario: { name, file: of } }, undefined, 2),
    )
    await writeFile(join(reportFolder, `${name}.html`), htmlPage(`hsmlab: ${name}: passed`, html`passed`))
  }
  return { file, reportFolder, left: async () => (await readdir(reportFolder)).toSorted() }
}

for (const source of ['name: shop\nduration: 1s', 'name: [']) {
  test(`the reports of ${source.includes('shop') ? 'a valid' : 'an invalid'} file are removed, and no others`, async (t) => {
    const { file, reportFolder, left } = await earlierRun(t, source)
    t.true(E.isRight(await removeScenarioReports([file, file], { reportFolder })))
    t.deepEqual(await left(), ['app.html', 'app.json'])
  })
}

test('named reports are removed in the place of the default ones, even if the scenario is missing', async (t) => {
  const { file, reportFolder, left } = await earlierRun(t, '')
  await rm(file)
  const named = { html: join(reportFolder, 'app.html'), jsonReport: join(reportFolder, 'app.json') }
  t.true(E.isRight(await removeScenarioReports([file], { reportFolder, ...named })))
  t.deepEqual(await left(), ['shop-2.html', 'shop-2.json', 'shop.html', 'shop.json'])
})

test('a linked report is emptied, and a folder stays', async (t) => {
  const { reportFolder, left } = await earlierRun(t, '')
  const link = join(reportFolder, 'link')
  await symlink(join(reportFolder, 'app.html'), link)
  t.true(
    E.isRight(
      await removeReports([
        [link, 'scenario-page'],
        [reportFolder, 'junit'],
      ]),
    ),
  )
  t.is(await readFile(link, 'utf8'), '')
  t.is((await left()).length, 7)
})

test('a file that is not a report is refused and kept, and the reports beside it are removed', async (t) => {
  const { reportFolder, left } = await earlierRun(t, '')
  const [own, junit] = [join(reportFolder, 'own'), join(reportFolder, 'junit.xml')]
  for (const text of ['name: shop', '{"name":"package"}', '<!doctype html>hsmlab', '<?xml?><testsuites name="jest">']) {
    await Promise.all([writeFile(own, text), writeFile(junit, junitXml([]))])
    t.regex(
      JSON.stringify(
        await removeReports([
          [own, 'junit'],
          [junit, 'junit'],
        ]),
      ),
      /own exists, and is not a JUnit report of hsmlab/,
    )
    t.is(await readFile(own, 'utf8'), text)
    t.false((await left()).includes('junit.xml'))
  }
})
