import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import type { Either } from 'fp-ts/lib/Either.js'
import { type Tagged, tryAsync } from '@hsmlab/base'
import { readFileIfAny } from '../local/secret-file.ts'
import { writeWholeFile } from '../local/whole-file.ts'
import { createHardwareRoots, type HardwareRoots, type Root } from './hardware-issuer.ts'

export type RootsUnavailable = Tagged<'RootsUnavailable', { folder: string; cause: unknown }>

/** The files have the same names as the certificates that AWS and the manufacturer publish. */
const FILES = { aws: 'AWS_CloudHSM_Root-G1', manufacturer: 'liquid_security_certificate' } as const

const readRoot = async (folder: string, name: string): Promise<Root | undefined> => {
  const certificate = await readFileIfAny(join(folder, `${name}.crt`))
  const privateKey = await readFileIfAny(join(folder, `${name}.key`))
  return certificate === undefined || privateKey === undefined ? undefined : { certificate, privateKey }
}

const writeRoot = async (folder: string, name: string, { certificate, privateKey }: Root): Promise<void> => {
  await writeWholeFile(join(folder, `${name}.key`), privateKey, 0o600)
  await writeWholeFile(join(folder, `${name}.crt`), certificate, 0o644)
}

const readOrCreate = async (folder: string, nowMicros: number): Promise<HardwareRoots> => {
  await mkdir(folder, { recursive: true, mode: 0o700 })
  const aws = await readRoot(folder, FILES.aws)
  const manufacturer = await readRoot(folder, FILES.manufacturer)
  if (aws !== undefined && manufacturer !== undefined) return { aws, manufacturer }
  const created = createHardwareRoots(nowMicros)
  await writeRoot(folder, FILES.aws, created.aws)
  await writeRoot(folder, FILES.manufacturer, created.manufacturer)
  return created
}

/** Loads the roots from `folder`, or creates them there. Only the current user can read their keys. */
export const openHardwareRoots = (
  folder: string,
  nowMicros: number,
): Promise<Either<RootsUnavailable, HardwareRoots>> =>
  tryAsync(
    () => readOrCreate(folder, nowMicros),
    (cause) => ({ _tag: 'RootsUnavailable', folder, cause }),
  )
