import { hash } from 'node:crypto'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, readFileIfAny, writeSecretFile } from '@hsmlab/adapter-node/local'
import { readIamFile } from '@hsmlab/aws-front'
import { type Fixtures, readFixtures } from '../fixtures/fixtures-file.ts'
import { readMountedFile } from '../mounted-file.ts'

/** The files of `HSMLAB_IAM` and `HSMLAB_FIXTURES`. `fixturesDigest` changes with the text of the fixtures. */
export type UserSetUp = Readonly<{ hasIam: boolean; fixtures: Fixtures | undefined; fixturesDigest: string }>

/** Reads and validates both files, as `hsmlab up` does. Left: the file, the line and the error. */
export const readUserSetUp = async (
  environment: Environment,
  homeRegion: string,
  folder?: string,
): Promise<E.Either<string, UserSetUp>> => {
  const iamFile = await readMountedFile(environment, 'HSMLAB_IAM', folder)
  if (E.isLeft(iamFile)) return iamFile
  const iam = iamFile.right === undefined ? E.right(undefined) : readIamFile(iamFile.right.text, iamFile.right.name)
  if (E.isLeft(iam)) return iam
  const file = await readMountedFile(environment, 'HSMLAB_FIXTURES', folder)
  if (E.isLeft(file)) return file
  const { name = '', text = '' } = file.right ?? {}
  const fixtures = file.right === undefined ? E.right(undefined) : readFixtures(text, name, iam.right, homeRegion)
  if (E.isLeft(fixtures)) return fixtures
  return E.right({ hasIam: iam.right !== undefined, fixtures: fixtures.right, fixturesDigest: hash('sha256', text) })
}

/**
 * The record of the fixtures that this start of the composition has created. Without it, a restart of the operator would bring back a key
 * that a test has deleted, and so hide a loss.
 */
const recordIn = (root: string): string => join(root, 'nats', 'fixtures')

export const wereFixturesCreated = async (root: string, { fixturesDigest }: UserSetUp): Promise<boolean> =>
  (await readFileIfAny(recordIn(root))) === fixturesDigest

export const recordFixtures = (root: string, { fixturesDigest }: UserSetUp): Promise<void> =>
  writeSecretFile(recordIn(root), fixturesDigest)

export const forgetFixtures = (root: string): Promise<void> => rm(recordIn(root), { force: true })
