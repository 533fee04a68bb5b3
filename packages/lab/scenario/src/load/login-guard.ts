/** Runs a login with a published password, which resolves to its return code. */
export type LoginGuard = (username: string, logIn: () => Promise<string>) => Promise<string>

const WRONG_PASSWORD = 'CKR_PIN_INCORRECT'

/**
 * A password may change during a run, and clients that log in again and again would then lock its user. After a refusal, the guard
 * repeats that answer without an attempt until `isRight` confirms the password. A fault can cause the same refusal, so one is not final.
 */
export const loginGuard = (isRight: (username: string) => Promise<boolean>): LoginGuard => {
  const refused = new Set<string>()
  return async (username, logIn) => {
    if (refused.has(username)) {
      if (!(await isRight(username))) return WRONG_PASSWORD
      refused.delete(username)
    }
    const code = await logIn()
    if (code === WRONG_PASSWORD) refused.add(username)
    return code
  }
}
