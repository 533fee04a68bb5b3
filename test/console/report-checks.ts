import { pathToFileURL } from 'node:url'
import type { ExecutionContext } from 'ava'
import type { Browser } from 'playwright-core'
import { openPage } from './browser.ts'

/** Lists the texts and bars that end beyond their card or the window, and the texts that are scaled below 9 pixels. */
const UNREADABLE = `[...document.querySelectorAll('main :is(h1, h2, h3, p, td, th, pre, code, b, a, text, rect)')].flatMap((element) => {
  const { left, right, width, height } = element.getBoundingClientRect()
  const card = (element.closest('.card') ?? document.documentElement).getBoundingClientRect()
  const isCut = left < card.left - 1 || right > Math.min(card.right, innerWidth) + 1 || (element instanceof HTMLElement && element.scrollWidth > width + 2)
  const isTiny = element.tagName === 'text' && height < 9
  return width > 0 && (isCut || isTiny) ? [element.outerHTML.slice(0, 160)] : []
})`

/** Checks that a report names hsmlab at its top, and that all of it can be read on a phone and on a desktop. */
export const checkReport = async (t: ExecutionContext, browser: Browser, file: string): Promise<void> => {
  const { page, errors } = await openPage(browser, pathToFileURL(file).href)
  t.regex(await page.locator('main').innerText(), /^hsmlab\b/, file)
  await page.evaluate("for (const each of document.querySelectorAll('details')) each.open = true")
  for (const width of [1440, 390]) {
    await page.setViewportSize({ width, height: 844 })
    t.deepEqual(await page.evaluate(UNREADABLE), [], `${file} at ${width} pixels`)
  }
  t.deepEqual(errors, [])
  await page.close()
}
