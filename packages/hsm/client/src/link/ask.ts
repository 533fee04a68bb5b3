import * as E from 'fp-ts/lib/Either.js'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import { bodiesOf, type OperationName, OPERATIONS, type ReplyOf, type RequestOf } from '@hsmlab/protocol'
import { garbageFailure, refusal, tooLongFailure } from '../failure.ts'
import { CALL_MILLIS } from '../limits.ts'
import type { Ask, Cluster, Link, Outcome } from '../state.ts'
import type { ExcessCall } from '../throttle-fault.ts'
import { BODY_SIZE_MAX, post } from './link.ts'

/**
 * `unsent`: the request had no effect. `refused`: the HSM refused it. `unknown`: it may have taken effect, or may still
 * do so.
 */
export type AskFailure = Readonly<{ failure: Rejection; fate: 'unsent' | 'refused' | 'unknown' }>
export type AskResult<A> = E.Either<AskFailure, A>

export type AskOptions = Readonly<{
  session: number
  /** The request is abandoned when the HSM has been unresponsive for this many milliseconds. */
  silenceTimeout: number
  /** Milliseconds from now; default 10 s. */
  within?: number
  excess?: ExcessCall | undefined
}>

const LOST: Rejection = {
  ...rejection('CKR_FUNCTION_FAILED', 'The HSM gave no answer.'),
  component: 'hsm',
  outcome: 'unknown',
}

export const unsent = (why: Rejection): AskResult<never> => E.left({ failure: why, fate: 'unsent' })

/** Posts one request and waits for its outcome. */
const outcomeOf = (
  cluster: Cluster,
  link: Link,
  { operation, body, secret }: Pick<Ask, 'operation' | 'body' | 'secret'>,
  { session, silenceTimeout, within = CALL_MILLIS, excess }: AskOptions,
): Promise<Outcome> =>
  new Promise((resolve) =>
    post(cluster, link, {
      _tag: 'ask',
      operation,
      body,
      secret,
      session,
      silenceTimeout,
      resolve,
      excess,
      requestId: 0,
      postedAt: 0,
      resendAt: 0,
      resendWait: 0,
      deadline: cluster.now + within,
      trace: cluster.env.tracer?.current(),
    }),
  )

/** Sends one request to one HSM. The body of a secret request is wiped after the reply, or when the request is abandoned. */
export const ask = async <Name extends OperationName>(
  cluster: Cluster,
  link: Link,
  name: Name,
  request: RequestOf<Name>,
  options: AskOptions,
): Promise<AskResult<ReplyOf<Name>>> => {
  if (link.channel === undefined) return unsent(LOST)
  const { code: operation, isSecret: secret } = OPERATIONS[name]
  const bodies = bodiesOf(name)
  const body = bodies.request.encode(request)
  cluster.env.noteHsmOfCall?.()?.(link.member.hsmId, 'other')
  const outcome =
    body.length > BODY_SIZE_MAX ? undefined : await outcomeOf(cluster, link, { operation, body, secret }, options)
  if (secret) body.fill(0)
  if (outcome === undefined) return unsent(tooLongFailure)
  if ('loss' in outcome) return E.left({ failure: LOST, fate: 'unknown' })
  const { ckr, hsmReturn, body: answer } = outcome.reply
  if (ckr !== 0) return E.left({ failure: refusal(ckr, hsmReturn, answer), fate: 'refused' })
  const reply = bodies.reply.decode(answer)
  return reply === undefined ? E.left({ failure: garbageFailure, fate: 'refused' }) : E.right(reply)
}
