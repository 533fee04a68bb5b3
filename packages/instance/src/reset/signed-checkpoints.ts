import { copyFileSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { instancePaths } from '@hsmlab/adapter-node/local'
import { namesIn } from '../data-folder/own-files.ts'

/** Tests can create any number of HSMs. The logs of the checkpoint come first, so they are always listed. */
const LOGS_MAX = 1000

/** Adds the signed checkpoints that `root` has and its copy `saved` lacks: the smallest size for each log. Throws the system's error. */
export const addSignedSizes = (
  known: Readonly<Record<string, number>>,
  root: string,
  saved: string,
): Record<string, number> => {
  const [now, before] = [instancePaths(root).provableLogs, instancePaths(saved).provableLogs]
  const sizes = new Map(Object.entries(known))
  for (const log of namesIn(now).filter((name) => !name.startsWith('keys'))) {
    const kept = new Set(namesIn(join(before, log)))
    for (const name of namesIn(join(now, log))) {
      const size = /^checkpoint\.(\d+)$/.exec(name)?.[1]
      if (size === undefined || kept.has(name) || (!sizes.has(log) && sizes.size >= LOGS_MAX)) continue
      sizes.set(log, Math.min(Number(size), sizes.get(log) ?? Infinity))
    }
  }
  return Object.fromEntries(sizes)
}

/** The signing key is generated on first use. A reset must not replace it, or earlier signatures would look forged. */
export const keepSigningKey = (root: string, copies: ReadonlyArray<string>): void => {
  const key = instancePaths(root).signingKey
  if (!existsSync(key)) return
  for (const { signingKey } of copies.map(instancePaths)) if (!existsSync(signingKey)) copyFileSync(key, signingKey)
}
