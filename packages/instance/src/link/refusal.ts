import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { readServiceKeys, writeSecretFile } from '@hsmlab/adapter-node/local'
import { LocalError } from '@hsmlab/operator-api'

/** `final`: `hsmlab join` exits. `temporary`: it starts the service again as soon as the operator accepts it. */
const REFUSALS = {
  ServiceUnknown: 'final',
  StaleFolder: 'final',
  AlreadyRunning: 'final',
  SettingsChanged: 'temporary',
  WrongVersion: 'temporary',
  ClockOff: 'temporary',
} as const

/** The operator's decision that a service must not run. After any other error the service reconnects. */
export type Refusal = Readonly<{ code: keyof typeof REFUSALS; message: string }>

export const refusal = (code: Refusal['code'], message: string): E.Either<Refusal, never> => E.left({ code, message })

export const isRefusal = (error: LocalError): error is Refusal => Object.hasOwn(REFUSALS, error.code)

export const isFinal = (error: LocalError): boolean => isRefusal(error) && REFUSALS[error.code] === 'final'

const pathOf = (root: string): string => join(root, 'services', 'refused.json')

/** Stores a final refusal, so that the folder does not start while the operator is away. On a full disk it is not stored. */
export const storeRefusal = async (root: string, refused: Refusal): Promise<void> => {
  if (isFinal(refused)) await writeSecretFile(pathOf(root), `${JSON.stringify(refused)}\n`).catch(() => undefined)
}

/** A damaged file counts as missing: the operator repeats a final refusal as soon as it is reachable. */
export const storedRefusal = async (root: string): Promise<LocalError | undefined> => {
  const read = await readServiceKeys(pathOf(root), LocalError)
  return E.isRight(read) ? read.right : undefined
}

export const clearRefusal = (root: string): Promise<void> => rm(pathOf(root), { force: true })
