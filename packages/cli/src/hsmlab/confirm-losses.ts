import * as E from 'fp-ts/lib/Either.js'
import { type Loss, lossesOrUnchecked, lossText, type Problem } from '@hsmlab/operator-api'
import { verbatim } from './colour.ts'
import type { Context } from './program/context.ts'

/** `yes`: do not ask. With `json`, the command runs in a script even at a terminal. */
export type Consent = Readonly<{ yes?: boolean | undefined; json?: boolean | undefined }>

/** Gets the result of `faultLosses` or `clockLosses`. Left: the user has not agreed. */
export type ConfirmLosses = (
  forecast: E.Either<Problem, Readonly<{ losses: ReadonlyArray<Loss> }>>,
) => Promise<E.Either<Problem, void>>

/** Names on standard error what `action` would destroy, and asks at a terminal. A script is refused unless it has `--yes`. */
export const confirmLosses =
  ({ warn, io: { ask } }: Pick<Context, 'warn' | 'io'>, { yes, json }: Consent, action: string): ConfirmLosses =>
  async (forecast) => {
    const losses = lossesOrUnchecked(forecast)
    if (losses.length === 0) return E.right(undefined)
    const list = lossText(action, losses, verbatim)
    warn(list)
    // Imported lazily, so that a fault starts quickly.
    const { confirmed } = await import('./while-stopped.ts')
    const declined = 'Nothing was changed.'
    return confirmed(
      { yes: yes === true, ask: json === true ? undefined : ask },
      { question: 'Continue?', refusal: json === true ? `${list}\n${declined}` : declined, declined },
    )
  }
