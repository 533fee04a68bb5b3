import * as E from 'fp-ts/lib/Either.js'
import type { CallWatch, HttpHead, HttpRequest, Strike, WatchedCall } from '@hsmlab/ports'
import type { Sessions } from './access/sessions.ts'
import { readQuery } from './codec/query-string.ts'
import type { OperationMatch } from './protocols/protocol.ts'
import { protocolOf } from './protocols/protocols.ts'
import { programOfRequest } from './report-answer.ts'
import { actionOf, type ServiceModel } from './service-model.ts'

/** An endpoint that issues no temporary credentials has no `sessions`. */
export type WatchEnv = Readonly<{ sessions?: Pick<Sessions, 'isOfRole' | 'expireRoles' | 'short'> }>

type Note = NonNullable<WatchedCall['note']>

const DECRYPTING = new Set(['kms:Decrypt', 'kms:ReEncrypt'])
const TOKEN = 'x-amz-security-token'

/** A presigned URL has the token in its query. */
const sessionTokenOf = ({ headers, query }: HttpHead): string | undefined =>
  headers[TOKEN] ?? [...readQuery(query)].find(([name]) => name.toLowerCase() === TOKEN)?.[1]

/** Returns the wait for the response, if the fault `short-session` admits the request. */
export const admitShortSession = ({ sessions }: WatchEnv, head: HttpHead): (() => Promise<void>) | undefined =>
  sessions?.short?.admit(() => sessionTokenOf(head), head.headers['amz-sdk-invocation-id'])

const losesCredentials = (strike: Strike | undefined): strike is Strike => strike?.expiresCredentials === true

export const noteObject = (note: Note, { labels: { Bucket, Key } }: OperationMatch): void => {
  if (Bucket !== undefined && Key !== undefined) note({ object: `${Bucket}/${Key}` })
}

/** Decodes the request itself, because a call with expired credentials fails before its input is read. */
export const noteCiphertext = (note: Note, model: ServiceModel, found: OperationMatch, request: HttpRequest): void => {
  if (!DECRYPTING.has(actionOf(model, found.name))) return
  const input = protocolOf(model, request).read(model, found, request, new Set())
  const ciphertext = E.isRight(input) ? input.right['CiphertextBlob'] : undefined
  if (ciphertext instanceof Uint8Array) note({ ciphertext })
}

/** Begins the watched call of a request. A fault that expires credentials before the call does so here, before the authentication. */
export const watchRequest = async (
  watch: CallWatch,
  { sessions }: WatchEnv,
  action: string,
  head: HttpHead,
  fingerprint: () => number,
): Promise<WatchedCall> => {
  const hasSession = (): boolean => sessions?.isOfRole(sessionTokenOf(head) ?? '') === true
  const isRetry = (): boolean => Number(/\battempt=(\d+)/.exec(head.headers['amz-sdk-request'] ?? '')?.[1]) > 1
  const watched = watch.begin(action, { fingerprint, hasSession, isRetry, ...programOfRequest(action, head) })
  const expire = async ({ wait }: Strike): Promise<void> => {
    await wait()
    sessions?.expireRoles()
  }
  const { before, after } = watched
  if (losesCredentials(before)) await expire(before)
  return {
    ...watched,
    before: losesCredentials(before) ? { ...before, wait: async () => undefined } : before,
    after: losesCredentials(after) ? { ...after, wait: () => expire(after) } : after,
  }
}
