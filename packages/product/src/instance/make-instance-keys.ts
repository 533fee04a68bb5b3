import { drawSecrets, type Drawing, lacksSecrets, othersOf, type Secrets } from '../services/keys.ts'
import type { Part } from '../services/service.ts'

/** The content of a part's key file. */
export type PartKeys = Readonly<Record<string, unknown>>

/**
 * The keys by which the parts of an instance know each other: who signs, who may command, who may restore. Secrets that
 * were kept stay; what parts know of each other follows from them.
 */
export const makeInstanceKeys = (
  drawing: Drawing,
  parts: ReadonlyArray<Part>,
  kept: ReadonlyMap<Part, Secrets> = new Map(),
): ReadonlyMap<Part, PartKeys> => {
  const secrets = new Map<Part, Secrets>()
  for (const part of parts) {
    const sibling = [...kept, ...secrets].find(([{ name }]) => name === part.name)?.[1]
    const before = kept.get(part)
    const isWhole = before !== undefined && !lacksSecrets(part, before)
    secrets.set(part, isWhole ? before : { ...drawSecrets(drawing, part, sibling), ...before })
  }
  const others = othersOf(secrets)
  const logsOf = ({ logFolders = [], beganWithoutLog = false }: Part) =>
    logFolders.length > 1 || beganWithoutLog ? { logs: logFolders } : {}
  return new Map(parts.map((part) => [part, { ...secrets.get(part), ...part.knows(others), ...logsOf(part) }]))
}
