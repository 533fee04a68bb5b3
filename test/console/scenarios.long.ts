import { readFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import type { Browser, Page } from 'playwright-core'
import { runningChildrenOf, isRunning } from '@hsmlab/adapter-node/local'
import { type Instance, startInstance, up } from '../support/instance.ts'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { run } from '../support/run.ts'
import { hasTools, requireTool, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { barriers, isTooWide, openPage, openView, shareBrowser } from './browser.ts'

const browserFor = shareBrowser(test)

const MODES = { 'in one process': [], 'over NATS': ['--nats', 'local'] } as const
/** Its load lasts 12 seconds, with two zones down for a part of that time. */
const NAME = 'two-of-three-azs'

const usesNats = (t: ExecutionContext): boolean => {
  const binary = requireTool(t, 'nats-server')
  if (binary !== undefined) process.env['HSMLAB_NATS_SERVER'] = binary
  return binary !== undefined
}

const openScenarios = async (browser: Browser, url: string) => {
  const opened = await openPage(browser, url, { width: 1280 })
  await openView(opened.page, 'Scenarios')
  return opened
}

const paneOf = (page: Page, name = NAME) => page.getByRole('region', { name, exact: true })
const shows = (page: Page, text: string | RegExp, name = NAME): Promise<void> =>
  paneOf(page, name).getByText(text, { exact: true }).first().waitFor()
const start = (page: Page, name = NAME): Promise<void> =>
  page.getByRole('button', { name: `Run ${name}`, exact: true }).click()

const keyCountOf = async (instance: Pick<Instance, 'asked'>): Promise<number> => {
  const { hsms } = await instance.asked<{ hsms: Array<{ keys: unknown[] }> }>('replay')
  return hsms.flatMap(({ keys }) => keys).length
}

const saved = async (page: Page, format: string): Promise<readonly [string, string]> => {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: `Save report as ${format}` }).click(),
  ])
  return [download.suggestedFilename(), await readFile(await download.path(), 'utf8')]
}

const assertReadable = async (t: ExecutionContext, page: Page): Promise<void> => {
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 900 })
    t.false(await isTooWide(page))
    t.true(
      await page.evaluate(
        "[...document.querySelectorAll('.scenario-run')].every((box) => box.scrollWidth <= box.clientWidth)",
      ),
    )
  }
}

for (const [mode, args] of Object.entries(MODES)) {
  test.serial(`a run survives a reload, is stopped from another tab, and its report is saved, ${mode}`, async (t) => {
    const browser = await browserFor(t)
    if (browser === undefined || (args.length > 0 && !usesNats(t))) return
    const instance = await startInstance(t, { permanent: true, args })
    const { page, errors } = await openScenarios(browser, instance.ready.console)
    const { page: other } = await openScenarios(browser, instance.ready.console)
    await start(page)
    await shows(page, /--- load/)
    await page.reload()
    await shows(page, /kill-az/)
    t.true(await other.getByRole('button', { name: 'Run az-outage', exact: true }).isDisabled())
    await paneOf(other).getByRole('button', { name: 'Stop' }).click()
    await shows(page, 'interrupted')
    await shows(page, /None of its keys and users is left/)
    t.deepEqual([(await instance.status()).faults, await keyCountOf(instance)], [[], 0])
    const [[jsonName, json], [htmlName, html]] = [await saved(page, 'JSON'), await saved(page, 'HTML')]
    t.deepEqual([jsonName, htmlName], [`${NAME}.json`, `${NAME}.html`])
    t.like(JSON.parse(json), { verdict: 'interrupted', scenario: { name: NAME } })
    t.regex(html, /^<!doctype html>[^]*<\/html>\s*$/i)
    await assertReadable(t, page)
    t.deepEqual([errors, await barriers(page)], [[], []])
  })

  test.serial(`the death of the instance interrupts a run, whose keys can then be removed, ${mode}`, async (t) => {
    const browser = await browserFor(t)
    if (browser === undefined || !hasTools(t, 'bash') || (args.length > 0 && !usesNats(t))) return
    const instance = await startInstance(t, { permanent: true, args })
    const { page } = await openScenarios(browser, instance.ready.console)
    await start(page)
    await shows(page, /kill-az/)
    const children = runningChildrenOf(instance.process.pid ?? 0)
    if (args.length > 0) await instance.stop()
    else instance.process.kill('SIGKILL')
    await shows(page, 'interrupted')
    await shows(page, /It may have left keys with labels that start with two-of-three-azs-/)
    t.not(children.length, 0)
    await until(
      async () => children.filter((pid) => isRunning(pid)),
      (left) => left.length === 0,
    )

    const again = await up(t, instance, ...args)
    const { page: next } = await openScenarios(browser, again.ready.console)
    await shows(next, 'interrupted')
    await shows(next, /It has left \d+ keys/)
    await assertReadable(t, next)
    const command = await paneOf(next).locator('.cli code').innerText()
    await run(toolOf(t, 'bash'), ['-ec', `${PROGRAMS_ON_PATH}\n${command}`], { cwd: instance.folder, env: again.env })
    await shows(next, /None of its keys and users is left/)
    t.is(await keyCountOf(instance), 0)
  })
}

test.serial('an incident runs from the console, on a temporary instance if the cluster does not fit', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const instance = await startInstance(t, { permanent: true, args: ['--empty'] })
  const { page } = await openScenarios(browser, instance.ready.console)
  await start(page, 'throttled')
  await shows(page, /gets a temporary instance/, 'throttled')
  // The verdict depends on the load of the machine.
  await shows(page, /^(passed|failed|inconclusive)$/, 'throttled')
  await page.getByText('hsmlab chaos run throttled --fresh').waitFor()
  await assertReadable(t, page)
})
