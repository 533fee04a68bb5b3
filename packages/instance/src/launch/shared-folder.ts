import { copyFile, mkdir, rename } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { checkOutputs, namedPath, system, systemReason } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import { pkcs11Module } from '@hsmlab/pkcs11-module'
import { SHARED_MODULE } from '../data-folder/instance-variables.ts'

/**
 * Copies the PKCS#11 module into the folder for other users and containers, and resolves to the folder's full path. A
 * program that has already loaded the previous copy keeps it.
 */
export const prepareSharedFolder = async (
  given: string | undefined,
): Promise<E.Either<Problem, string | undefined>> => {
  if (given === undefined || given === '') return E.right(undefined)
  if (!system.sockets.areFiles) {
    const message = `${system.name} has no socket files to share. For other users and containers, start hsmlab with --listen: docs/connect/network.md`
    return E.left({ code: 'SharedFolderUnavailable', message })
  }
  const folder = namedPath(given)
  const module = pkcs11Module()
  const replaceable = await checkOutputs(module === undefined ? [] : [[join(folder, SHARED_MODULE), 'pkcs11-module']])
  if (E.isLeft(replaceable)) return E.left({ code: 'SharedFolderUnavailable', message: replaceable.left })
  try {
    await mkdir(folder, { recursive: true, mode: 0o755 })
    if (module === undefined) return E.right(folder)
    const draft = join(folder, `${SHARED_MODULE}.${process.pid}`)
    await copyFile(module, draft)
    await rename(draft, join(folder, SHARED_MODULE))
    return E.right(folder)
  } catch (cause) {
    const who = `user ${process.getuid?.() ?? ''}`.trim()
    const message = `${who} cannot write into the shared folder ${folder} (${systemReason(cause)}). Make that user its owner, or choose another folder.`
    return E.left({ code: 'SharedFolderUnavailable', message })
  }
}
