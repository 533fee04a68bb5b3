import { type ExecutionContext, registerCompletionHandler, type TestFn } from 'ava'
import { chromium, type Browser, type Page } from 'playwright-core'
import axe from 'axe-core'
import { TIMEOUT_MILLIS } from '../support/until.ts'
import type { Owner } from '../support/instance.ts'
import { requireTool } from '../support/tools.ts'

/** Disables the browser's startup requests to its vendor, which the test network cannot reach. */
const QUIET = [
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
]

export const openBrowser = async (t: Owner, path: string, ...flags: ReadonlyArray<string>): Promise<Browser> => {
  const browser = await chromium.launch({ executablePath: path, args: [...QUIET, ...flags] })
  t.teardown(() => browser.close())
  return browser
}

/** Closes all pages, because an open page keeps polling its cluster. */
const closePages = async (browser: Browser | undefined): Promise<void> => {
  await Promise.all((browser?.contexts() ?? []).map((context) => context.close()))
}

const PROCESS: Owner = { teardown: (end) => registerCompletionHandler(() => void end()) }
let opened: Promise<Browser> | undefined

/** Shares one browser among the tests of a process. The returned function gives the browser, or `undefined` if Chromium is missing. */
export const shareBrowser = (test: Pick<TestFn, 'afterEach'>) => {
  test.afterEach.always(async () => closePages(await opened))
  return async (t: ExecutionContext): Promise<Browser | undefined> => {
    const path = requireTool(t, 'chromium')
    return path === undefined ? undefined : (opened ??= openBrowser(PROCESS, path))
  }
}

export type Sizes = Readonly<{ width?: number; height?: number; scheme?: 'light' | 'dark'; timezoneId?: string }>

/** Opens a page and collects its errors. */
export const openPage = async (
  browser: Browser,
  url: string,
  { width = 1440, height = 900, scheme = 'light', ...others }: Sizes = {},
): Promise<Readonly<{ page: Page; errors: ReadonlyArray<string> }>> => {
  const page = await browser.newPage({ viewport: { width, height }, colorScheme: scheme, ...others })
  page.setDefaultTimeout(TIMEOUT_MILLIS)
  const errors: string[] = []
  page.on('pageerror', (error) => errors.push(error.message))
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text())
  })
  await page.goto(url)
  return { page, errors }
}

/** Records each frame in which a text appears. The returned function reads the times, in milliseconds of Unix time. */
export const timesOfText = async (page: Page, text: string): Promise<() => Promise<ReadonlyArray<number>>> => {
  await page.evaluate(`{
    globalThis.timesOfText = []
    let was = false
    const look = () => {
      const is = document.body.textContent.includes(${JSON.stringify(text)})
      if (is && !was) requestAnimationFrame(() => timesOfText.push(Date.now()))
      was = is
    }
    new MutationObserver(look).observe(document.body, { subtree: true, childList: true, characterData: true })
    look()
  }`)
  return () => page.evaluate('new Promise((resolve) => requestAnimationFrame(() => resolve(timesOfText)))')
}

/** Whether the page or its view scrolls horizontally. */
export const isTooWide = (page: Page): Promise<boolean> =>
  page.evaluate("[...document.querySelectorAll('html, main, footer')].some((box) => box.scrollWidth > box.clientWidth)")

type AxeWindow = typeof globalThis & Readonly<{ axe: typeof axe }>

/** The accessibility violations that axe-core finds with the rules of WCAG 2.2 AA. */
export const barriers = async (page: Page): Promise<ReadonlyArray<string>> => {
  // The page's Content Security Policy blocks other scripts, but does not apply to the debugger.
  await page.evaluate(axe.source)
  return page.evaluate(async () => {
    const found = await (globalThis as AxeWindow).axe.run()
    return found.violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' | ')}`)
  })
}

/** Opens a view by its title: with its link, or in a narrow window with the menu. */
export const openView = async (page: Page, name: string): Promise<void> => {
  const views = page.getByRole('navigation', { name: 'Views' })
  if (await views.getByRole('combobox').isVisible()) await views.getByRole('combobox').selectOption({ label: name })
  else await views.getByRole('link', { name, exact: true }).click()
}
