import * as E from 'fp-ts/lib/Either.js'
import { firstThatLoads, needsLinux } from '@hsmlab/adapter-node/local'
import type { DatabaseFailure } from '@hsmlab/ports'
import { failed } from './failed.ts'

const DIST = 'packages/platform/adapter-postgres/dist'
const NAME = 'libhsmlab_postgres.so'

let known: string | undefined

/** The library that encrypts the files of postgres: compiled on this machine, else the one that was shipped. */
export const encryptionLibrary = (): E.Either<DatabaseFailure, string> => {
  // Database files are encrypted through LD_PRELOAD.
  const elsewhere = needsLinux('A database of RDS or Redshift')
  if (elsewhere !== undefined) return failed(elsewhere)
  known ??= firstThatLoads(import.meta.url, [
    `${DIST}/${NAME}`,
    `${DIST}/ready-made/${process.platform}-${process.arch}/${NAME}`,
  ])
  return known === undefined
    ? failed(
        `${NAME} does not load here. Install a C compiler (Debian: apt-get install gcc libc6-dev) and hsmlab again.`,
      )
    : E.right(known)
}
