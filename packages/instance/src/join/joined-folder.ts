import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { ownAddresses } from '@hsmlab/adapter-node'
import { readServiceKeys, writeSecretFile } from '@hsmlab/adapter-node/local'
import { struct } from '@hsmlab/base'
import type { LocalError } from '@hsmlab/operator-api'
import { hasOwnFiles, removeOwnFiles } from '../data-folder/own-files.ts'
import { serviceTitled } from '../hosts/members.ts'
import { refuse } from '../hosts/refusals.ts'
import { removeFiles } from '../hosts/service-files.ts'
import type { Service } from '../services/service.ts'

/**
 * `services/joined.json`: the service that this data folder is for, and the hash of the secret of its token. Until the operator
 * has confirmed that the service has moved here, the files are a draft. `ownAddress`: the address by which this host last reached the operator.
 */
const Note = struct({ title: t.string, invitation: t.string, isConfirmed: t.boolean }, { ownAddress: t.string })
type Note = t.TypeOf<typeof Note>

export type JoinedFolder = Note & Readonly<{ service: Service }>

const notePath = (root: string): string => join(root, 'services', 'joined.json')

/** Returns `undefined` if no service has joined with this folder. */
export const readJoined = async (root: string): Promise<E.Either<LocalError, JoinedFolder | undefined>> => {
  const note = await readServiceKeys(notePath(root), Note)
  if (E.isLeft(note) && note.left._tag === 'InstanceKeysMissing') return E.right(undefined)
  const service = E.isRight(note) ? serviceTitled(note.right.title) : undefined
  return E.isLeft(note) || service === undefined
    ? refuse('JoinedFolderDamaged', `${notePath(root)} is damaged, or of another version.`)
    : E.right({ ...note.right, service })
}

export const writeJoined = (root: string, note: Note): Promise<void> =>
  writeSecretFile(notePath(root), `${JSON.stringify(Note.encode(note))}\n`)

/** The default address of the AWS endpoint while the operator is unreachable: the last one if this host still has it, else the loopback. */
export const lastOwnAddress = ({ ownAddress }: JoinedFolder): string =>
  ownAddresses().find((address) => address === ownAddress) ?? '127.0.0.1'

/** Removes the files of an unfinished join. */
export const dropDraft = async (root: string, { service }: JoinedFolder): Promise<void> => {
  await removeFiles(root, service)
  await removeOwnFiles(root, 'services')
}

/** A service moves only into a folder that has no other state. */
export const isFree = async (root: string, { logFolders = [] }: Service): Promise<E.Either<LocalError, void>> => {
  for (const folder of ['keys', 'services', ...logFolders]) {
    if (!hasOwnFiles(root, folder)) continue
    return refuse('FolderInUse', `${root} has data already (${folder}). Choose another folder with --data.`)
  }
  return E.right(undefined)
}
