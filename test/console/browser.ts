import type { ExecutionContext, TestFn } from 'ava'
import { chromium, type Browser, type Page } from 'playwright-core'
import axe from 'axe-core'
import { TIMEOUT_MILLIS } from '../support/until.ts'
import type { Owner } from '../support/product.ts'
import { sharedOwner } from '../support/shared-product.ts'
import { requireTool } from '../support/tools.ts'

/** A browser asks its maker for many things at its start; a test's network has nobody who answers. */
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

/** Closes all pages: each looks at its cluster for as long as it is open. */
const closePages = async (browser: Browser | undefined): Promise<void> => {
  await Promise.all((browser?.contexts() ?? []).map((context) => context.close()))
}

/** One browser for the tests of a file. The result gives it, or undefined where Chromium is missing. */
export const shareBrowser = (test: Pick<TestFn, 'after' | 'afterEach'>) => {
  const owner = sharedOwner(test)
  let opened: Promise<Browser> | undefined
  test.afterEach.always(async () => closePages(await opened))
  return async (t: ExecutionContext): Promise<Browser | undefined> => {
    const path = requireTool(t, 'chromium')
    return path === undefined ? undefined : (opened ??= openBrowser(owner, path))
  }
}

export type Sizes = Readonly<{ width?: number; height?: number; scheme?: 'light' | 'dark' }>

/** A page, and what went wrong in it so far. */
export const openPage = async (
  browser: Browser,
  url: string,
  { width = 1440, height = 900, scheme = 'light' }: Sizes = {},
): Promise<Readonly<{ page: Page; errors: ReadonlyArray<string> }>> => {
  const page = await browser.newPage({ viewport: { width, height }, colorScheme: scheme })
  page.setDefaultTimeout(TIMEOUT_MILLIS)
  const errors: string[] = []
  page.on('pageerror', (error) => errors.push(error.message))
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text())
  })
  await page.goto(url)
  return { page, errors }
}

/** Notes each frame in which a text appears. The result reads their times, in milliseconds of Unix time. */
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

/** The page, or its view, can be scrolled sideways. */
export const isTooWide = (page: Page): Promise<boolean> =>
  page.evaluate("[...document.querySelectorAll('html, main, footer')].some((box) => box.scrollWidth > box.clientWidth)")

type AxeWindow = typeof globalThis & Readonly<{ axe: typeof axe }>

/** What keeps people with a screen reader, a keyboard or weak eyes from the page ("axe-core", rules of WCAG 2.2 AA). */
export const barriers = async (page: Page): Promise<ReadonlyArray<string>> => {
  // The page's policy lets no script in but its own; the debugger may.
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
