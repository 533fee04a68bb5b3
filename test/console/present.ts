import type { Locator, Page } from 'playwright-core'
import { createPublicKey, type KeyObject, verify } from 'node:crypto'
import { openView } from './browser.ts'

export const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true })

/** Opens the form of the view Keys, and enters the password of user1. */
export const openSigningForm = async (page: Page): Promise<void> => {
  await openView(page, 'Keys')
  await page.locator('.first-key').waitFor()
  if (!(await page.getByLabel('Crypto user').isVisible())) await page.getByText('Create a key and sign with it').click()
  await page.getByLabel('Password', { exact: true }).fill('password1')
}

export const signatureIn = (page: Page): Locator =>
  page.getByRole('form', { name: 'Sign' }).getByRole('status').locator('code')

/** Signs a new message with the chosen key. Repeats a call that fails, as a program would. */
export const signInPage = async (page: Page, message: string): Promise<Buffer> => {
  await page.getByLabel('Message').fill(message)
  const form = page.getByRole('form', { name: 'Sign' })
  for (let left = 3; left > 0 && !(await signatureIn(page).isVisible()); left -= 1) {
    await form.getByRole('button', { name: /^Sign/ }).click()
    await signatureIn(page).or(form.getByRole('alert')).waitFor()
  }
  if (!(await signatureIn(page).isVisible())) throw new Error(await form.innerText())
  return Buffer.from(await signatureIn(page).innerText(), 'base64')
}

export const verifiesEcdsa = (pem: string | KeyObject, message: string, signature: Buffer, hash = 'sha256'): boolean =>
  verify(
    hash,
    Buffer.from(message),
    { key: typeof pem === 'string' ? createPublicKey(pem) : pem, dsaEncoding: 'ieee-p1363' },
    signature,
  )

/** Waits for the notice of a lost connection, and returns the state of the whole page. */
export const offlineState = async (page: Page) => {
  await page.getByRole('alert').getByText('hsmlab does not answer').waitFor()
  return {
    isGrey: await page.evaluate(
      "[...document.querySelectorAll('body > header, footer, main > :not(.notice)')].every((box) => getComputedStyle(box).filter === 'grayscale(1)')",
    ),
    health: await page.locator('.health [role=status]').innerText(),
    timeBar: await page.getByRole('slider', { name: 'Moment' }).getAttribute('aria-valuetext'),
  }
}
export const OFFLINE = { isGrey: true, health: 'no connection', timeBar: 'not live' }

export const untilLive = (page: Page): Promise<void> =>
  page.locator('footer').getByText('live', { exact: true }).waitFor()
