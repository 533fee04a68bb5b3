import * as E from 'fp-ts/lib/Either.js'
import { type Loss, lossHeading, lossLines, type Problem } from '@hsmlab/protocol/local'
import { verbatim } from './colour.ts'
import type { Context } from './program/context.ts'

/** `yes`: do not ask. With `json`, the command runs in a script even at a terminal. */
export type Consent = Readonly<{ yes?: boolean | undefined; json?: boolean | undefined }>

/** Gets the result of `faultLosses` or `clockLosses`. Left: the user has declined. */
export type ConfirmLosses = (
  forecast: E.Either<Problem, Readonly<{ losses: ReadonlyArray<Loss> }>>,
) => Promise<E.Either<Problem, void>>

/** Names on standard error what `action` would destroy, and asks at a terminal. A script goes on. */
export const confirmLosses =
  ({ warn, io: { ask } }: Pick<Context, 'warn' | 'io'>, { yes, json }: Consent, action: string): ConfirmLosses =>
  async (forecast) => {
    const losses = E.isRight(forecast)
      ? forecast.right.losses
      : [{ kind: 'unchecked', reason: forecast.left.message } as const]
    if (losses.length > 0) warn([lossHeading(action, losses), ...lossLines(losses, verbatim)].join('\n  '))
    if (losses.length === 0 || yes === true || json === true || ask === undefined) return E.right(undefined)
    // Imported lazily, so that a fault starts quickly.
    const { confirmed } = await import('./while-stopped.ts')
    return confirmed({ yes: false, ask }, { question: 'Continue?', refusal: '', declined: 'Nothing was changed.' })
  }
