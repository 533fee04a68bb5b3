import * as E from 'fp-ts/lib/Either.js'
import { AUDIT_LOG_IDENTITY } from '@hsmlab/audit-sink'
import { inspectLog, isWellFormed, rollBackStore } from '@hsmlab/event-store'
import { AUDIT_MAC_KEY } from '../cluster/audit-machine.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { type DiskImage, seededDisk } from '../disk/seeded-disk.ts'
import { numbersFrom } from '../random/rng.ts'
import type { Violation } from './violation.ts'

const OWNER = { macKey: AUDIT_MAC_KEY, identity: AUDIT_LOG_IDENTITY }

/** P1: a rolled-back log is detected. Few histories roll a log back, so this check rolls back a copy. */
const checkRollBack = async ({ world }: Cluster, intact: DiskImage): Promise<ReadonlyArray<Violation>> => {
  const disk = seededDisk({ random: numbersFrom(`${world.seed}/roll-back`) })
  disk.restore(intact)
  const env = { disk, primitives: world.verifier }
  const rolledBack = await rollBackStore(disk, env, OWNER, Infinity)
  if (E.isLeft(rolledBack))
    return [{ promise: 'P1', what: `a copy of the audit sink's log could not be rolled back: ${rolledBack.left._tag}` }]
  const found = await inspectLog(env, OWNER)
  if (E.isLeft(found) && found.left._tag === 'LogRolledBack') return []
  const what = E.isRight(found) ? 'nothing' : JSON.stringify(found.left)
  return [{ promise: 'P1', what: `the audit sink's log was rolled back, but verification found ${what}` }]
}

/**
 * P6: a changed record is detected and located. One bit in a copy of the audit sink's log is flipped; verification must
 * name that record.
 */
export const checkDamage = async (cluster: Cluster): Promise<ReadonlyArray<Violation>> => {
  const { audit, world } = cluster
  const copy = seededDisk({ random: numbersFrom(`${world.seed}/damage`) })
  copy.restore(audit.disk.image())
  const before = copy.stored()
  const inspect = () => inspectLog({ disk: copy, primitives: world.verifier }, OWNER)
  // While records are written, or after a power loss, the head file may be ahead of the store.
  if (E.isLeft(await inspect())) return []
  const rolledBack = await checkRollBack(cluster, copy.image())
  if (rolledBack.length > 0 || !copy.rot('value')) return rolledBack

  const after = copy.stored()
  const changed = before.findIndex(({ value }, i) => value.some((byte, at) => byte !== after[i]?.value[at]))
  const position = before.filter(({ value }) => isWellFormed(value)).findIndex((entry) => entry === before[changed])
  if (position < 0) return []
  const found = await inspect()
  if (E.isLeft(found) && found.left._tag === 'LogDamaged' && found.left.position === position) return []
  const what = E.isRight(found) ? 'nothing' : JSON.stringify(found.left)
  return [
    { promise: 'P6', what: `record ${position} of the audit sink's log was changed, but verification found ${what}` },
  ]
}
