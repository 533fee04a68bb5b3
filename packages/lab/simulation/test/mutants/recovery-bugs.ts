import type { PlantedBug } from './mutant.ts'

/** Bugs that show only after a split cluster, a failed write, or a change of the members. */
export const RECOVERY_BUGS: ReadonlyArray<PlantedBug> = [
  {
    title: 'a merge in which a later change wins over a tombstone',
    promise: 'P3',
    first: 10,
    mutant: {
      name: 'change-wins-over-tombstone',
      module: 'domain/src/sync/merge.ts',
      search: '  return isTombstone(entry) && (',
      replacement:
        "  const changed = (key) => Object.values(key.seen).sort().at(-1) ?? ''\nif (isTombstone(entry) && isKey(other)) return entry.stamp > changed(other)\nif (isKey(entry) && isTombstone(other)) return changed(entry) > other.stamp\nreturn isTombstone(entry) && (",
    },
  },
  {
    title: 'a stamp that ignores what the client has seen',
    promise: 'P1',
    first: 8,
    mutant: {
      name: 'ignore-the-seen-stamp',
      module: 'domain/src/sync/stamp.ts',
      search: 'laterStamp(last, seen)',
      replacement: 'last',
    },
  },
  {
    title: 'an HSM that gives its peers changes that are not durable',
    promise: 'P1',
    first: 12,
    mutant: {
      name: 'replicate-before-sync',
      module: 'hsm-node/src/peers/peer-sync.ts',
      search: "if ((await log.settled()) === false) throw new Error('log stopped')",
      replacement: '',
    },
  },
  {
    title: 'a writer that retries a failed write',
    promise: 'P1',
    first: 4,
    mutant: {
      name: 'retry-a-failed-write',
      module: 'event-store/src/writer.ts',
      search: 'const stored = await store.batch([...operations, headPut])',
      replacement:
        'const write = () => store.batch([...operations, headPut]); let stored = await write(); if (E.isLeft(stored)) stored = await write();',
    },
  },
  {
    title: 'a controller that counts a refused handover as done',
    promise: 'P1',
    first: 7,
    mutant: {
      name: 'accept-a-refused-handover',
      module: 'controller/src/hsm-steps.ts',
      search: 'E.isRight(handedOver) || step.mayGiveUp',
      replacement: "E.isRight(handedOver) || handedOver.left._tag === 'ControlRefused'",
    },
  },
  {
    title: 'a proxy that admits a program through a replaced HSM',
    promise: 'P3',
    mutant: {
      name: 'greet-a-replaced-hsm',
      module: 'client/src/cluster/greet-hsms.ts',
      search: 'if (isDeleted(cluster, link)) return',
      replacement: 'if (false) return',
    },
  },
]
