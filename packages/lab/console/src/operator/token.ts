import { LOGIN_PATH } from '@hsmlab/operator-api'
import { SILENCE_MILLIS } from './http-calls.ts'

const KEPT = 'hsmlab-token'

const inAddress = (name: 'token' | 'code'): string | undefined =>
  new RegExp(`(?:^#|&)${name}=([\\w.~+/=-]+)`).exec(location.hash)?.[1]

const hasLogin = (): boolean => (inAddress('token') ?? inAddress('code')) !== undefined

/** Returns `undefined` if the code is refused or the server is unreachable. The page reports both at its first call. */
const redeem = async (code: string): Promise<string | undefined> => {
  const signal = AbortSignal.timeout(SILENCE_MILLIS)
  const response = await fetch(LOGIN_PATH, { method: 'POST', body: code, signal }).catch(() => undefined)
  return response?.ok === true ? response.text().catch(() => undefined) : undefined
}

/** Stores the token that the URL has, or that its code stands for. After a second click on a link, the token of the first one stays. */
const logIn = async (): Promise<void> => {
  const code = inAddress('code')
  const token = code === undefined ? inAddress('token') : await redeem(code)
  if (token !== undefined) localStorage.setItem(KEPT, token)
}

/** Returns the token that the server requires for every request. The login is removed from the URL, because people share URLs. */
export const takeToken = async (): Promise<string> => {
  if (hasLogin()) {
    await logIn()
    history.replaceState(null, '', location.pathname)
  }
  return localStorage.getItem(KEPT) ?? ''
}

/** Reloads the page when a login arrives later: either pasted into this tab's URL, which causes no reload, or opened in another tab. */
export const awaitToken = (): void => {
  window.addEventListener('hashchange', (event) => {
    if (!hasLogin()) return
    event.stopImmediatePropagation()
    void logIn().then(() => location.reload())
    // Restore the view and time that the user originally opened.
    history.replaceState(null, '', event.oldURL)
  })
  window.addEventListener('storage', ({ key }) => {
    if (key === KEPT) location.reload()
  })
}
