import * as E from 'fp-ts/lib/Either.js'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { Approval, HsmDecision, HsmEvent } from './messages.ts'

export const done = (event: HsmEvent, uses?: Approval): HsmDecision<void> => ({
  events: [event],
  reply: E.right(undefined),
  ...(uses && { uses }),
})

export const refused = (why: Rejection): HsmDecision<never> => ({ events: [], reply: E.left(why) })

export const refusedAs = (tag: Rejection['_tag'], message: string): HsmDecision<never> =>
  refused(rejection(tag, message))
