import { createHash, createHmac, timingSafeEqual } from 'node:crypto'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { createCa, systemClock } from '@hsmlab/adapter-node'
import {
  type InstancePaths,
  readFileIfAny,
  readServiceKeys,
  type ServiceKeysFailure,
  writeSecretFile,
} from '@hsmlab/adapter-node/local'
import { struct } from '@hsmlab/base'

/** A service on another host. `endpoint`: where it serves the AWS API, if it does. */
const RosterEntry = struct({ title: t.string, secretHash: t.string, address: t.string }, { endpoint: t.string })
export type RosterEntry = t.TypeOf<typeof RosterEntry>

/** `title` names the invited service. */
const Invitation = t.strict({ title: t.string, secretHash: t.string, untilMicros: t.number, isUsed: t.boolean })
export type Invitation = t.TypeOf<typeof Invitation>

/** `keys/operator.json`: the operator's identity, and the services on other hosts. */
const Roster = struct(
  {
    certificate: t.string,
    privateKey: t.string,
    /** The port of its last start; 0: none yet. */
    port: t.number,
    joined: t.readonlyArray(RosterEntry),
    invitations: t.readonlyArray(Invitation),
    /** The titles of forgotten client proxies, whose counts of key uses are lost. */
    forgotten: t.readonlyArray(t.string),
    /** The number of client proxies so far. Numbers are never reused, because references to key uses contain them. */
    proxies: t.number,
  },
  {
    /** When each title last joined or was forgotten. A secret that was issued later belongs to a move that this roster has missed. */
    settledMicros: t.record(t.string, t.number),
  },
)
export type Roster = t.TypeOf<typeof Roster>

const pathOf = (paths: InstancePaths): string => paths.keyFile('operator')

const newIdentity = (): Pick<Roster, 'certificate' | 'privateKey'> =>
  createCa('hsmlab operator', systemClock.wallMicros())

/** Reads the roster of an instance, or returns a new, unsaved roster if there is none. */
export const readRoster = async (paths: InstancePaths): Promise<E.Either<ServiceKeysFailure, Roster>> => {
  const read = await readServiceKeys(pathOf(paths), Roster)
  if (E.isRight(read) || read.left._tag !== 'InstanceKeysMissing') return read
  return E.right({ ...newIdentity(), port: 0, joined: [], invitations: [], forgotten: [], proxies: 1 })
}

const writeIfChanged = async (path: string, text: string): Promise<void> => {
  if (text === '') await rm(path, { force: true })
  else if ((await readFileIfAny(path)) !== text) await writeSecretFile(path, text)
}

const textOf = (roster: Roster): string => `${JSON.stringify(Roster.encode(roster), undefined, 2)}\n`

/** Gives the roster of a copied instance a new identity, from which the secrets of its services derive, and drops the invitations. */
export const renewRoster = async (paths: InstancePaths): Promise<E.Either<ServiceKeysFailure, void>> => {
  const read = await readRoster(paths)
  if (E.isLeft(read)) return read
  return E.right(await writeSecretFile(pathOf(paths), textOf({ ...read.right, ...newIdentity(), invitations: [] })))
}

/**
 * Writes the roster, and `keys/elsewhere`: the titles of services whose logs are not in this folder, for commands that read it.
 * `inContainers`: services that have volumes of their own. Rejects with the system's error.
 */
export const writeRoster = async (
  paths: InstancePaths,
  roster: Roster,
  inContainers: ReadonlyArray<string>,
): Promise<void> => {
  await writeIfChanged(pathOf(paths), textOf(roster))
  const titles = [...inContainers, ...roster.joined.map(({ title }) => title)]
  await writeIfChanged(join(paths.keys, 'elsewhere'), titles.map((title) => `${title}\n`).join(''))
}

export const hashOf = (text: string): string => createHash('sha256').update(text).digest('base64url')

/** The secret of a service that has not moved. */
export const homeSecret = ({ privateKey }: Roster, title: string): string =>
  createHmac('sha256', privateKey).update(title).digest('base64url')

/** The secret of a service that joins at `atMicros`. It has that time and a MAC, so that a backup of the roster can verify it too. */
export const joinedSecret = (roster: Roster, title: string, atMicros: number): string =>
  `${atMicros}.${homeSecret(roster, `${title} joined at ${atMicros}`)}`

/** When this operator issued a `joinedSecret`, in microseconds. `undefined`: it did not, or version 0.3.0 did. */
export const issuedAt = (roster: Roster, title: string, secret: string): number | undefined => {
  const atMicros = Number.parseInt(secret, 10)
  const [one, other] = [hashOf(secret), hashOf(joinedSecret(roster, title, atMicros))]
  return timingSafeEqual(Buffer.from(one), Buffer.from(other)) ? atMicros : undefined
}

/** Whether `secret` authenticates a title. `isAtHome`: the service runs on the operator's host, or in a container beside it. */
export const proves = (roster: Roster, title: string, secret: string, isAtHome: boolean): boolean => {
  const joined = roster.joined.find((each) => each.title === title)
  const wanted = joined?.secretHash ?? (isAtHome ? hashOf(homeSecret(roster, title)) : '')
  const [one, other] = [Buffer.from(wanted), Buffer.from(hashOf(secret))]
  return one.length === other.length && timingSafeEqual(one, other)
}
