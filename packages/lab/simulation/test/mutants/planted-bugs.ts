import { ACCESS_BUGS } from './access-bugs.ts'
import type { PlantedBug } from './mutant.ts'
import { RECOVERY_BUGS } from './recovery-bugs.ts'

/** The number of seeds to try, starting at `first`. */
export const SEEDS_MAX = 20

const HSM = 'hsm-node/src'

const EVENT_STORE = 'event-store/src'
const AUDIT_SINK = 'audit-sink/src'

export const PLANTED_BUGS: ReadonlyArray<PlantedBug> = [
  {
    title: 'an HSM that replies before its log is durable',
    promise: 'P1',
    first: 1,
    mutant: {
      name: 'ack-before-sync',
      module: `${HSM}/log/hsm-log.ts`,
      search: 'appended.right.durable().then(E.isRight)',
      replacement: 'Promise.resolve(true)',
    },
  },
  {
    title: 'an HSM that loses tombstones',
    promise: 'P1',
    mutant: {
      name: 'lose-a-tombstone',
      module: 'domain/src/hsm/state.ts',
      search: 'state.tombstones.set(event.tombstone.handle, event.tombstone)',
      replacement: '',
    },
  },
  {
    title: 'a replica that wins over a tombstone',
    promise: 'P3',
    first: 1,
    mutant: {
      name: 'insert-over-tombstone',
      module: 'domain/src/sync/merge.ts',
      search: 'return isTombstone(entry) && (',
      replacement: 'return isTombstone(entry) !== isTombstone(other) || isTombstone(entry) && (',
    },
  },
  {
    title: 'a cluster whose HSMs do not compare their keys',
    promise: 'P3',
    mutant: {
      name: 'skip-the-sync',
      module: `${HSM}/peers/peer-sync.ts`,
      search: 'await freshRound(peer)\n',
      replacement: ';',
    },
  },
  {
    title: 'a client that accepts a key on a single HSM',
    promise: 'P1',
    mutant: {
      name: 'one-copy-is-enough',
      module: 'client/src/application/replicate.ts',
      search: 'keyAvailabilityCheck ? AVAILABILITY_HOLDERS : 1',
      replacement: '1',
    },
  },
  {
    title: 'a client that lets an application use a key that it has deleted',
    promise: 'P3',
    mutant: {
      name: 'use-after-delete',
      module: 'client/src/application/placements.ts',
      search: 'forgetKey(application, handle)\n  evictOldest(application.deletedKeys.set(handle, deletion))',
      replacement: ';',
    },
  },
  {
    title: 'a client that checks the availability of a key at every use',
    promise: 'P2',
    first: 20,
    mutant: {
      name: 'check-at-every-use',
      module: 'client/src/application/placements.ts',
      search: ' || checkedKeys.has(handle)',
      replacement: '',
    },
  },
  {
    title: 'an audit sink that does not fetch missed records',
    promise: 'P6',
    first: 7,
    mutant: {
      name: 'drop-the-audit-gap',
      module: `${AUDIT_SINK}/hsm-follower.ts`,
      search: 'const run = await this.#requestRun()',
      replacement: 'const run = undefined;',
    },
  },
  {
    title: 'a leaving HSM that does not wait for the audit sink',
    promise: 'P6',
    mutant: {
      name: 'leave-before-the-audit',
      module: 'hsm-node/src/node/hsm-node.ts',
      search: 'slots.decommission(hsmId, awaitsAudit)',
      replacement: 'slots.decommission(hsmId, false)',
    },
  },
  {
    title: 'an HSM that reuses handles after a restart',
    promise: 'P3',
    mutant: {
      name: 'forget-reserved-handles',
      module: `${HSM}/keys/handle-allocator.ts`,
      // The allocator also skips the handles that it knows, so the bug replaces that loop. The first call starts again at 1.
      search: 'while (isKnown(lane * LANE_SIZE + next) || isKnown(lane * LANE_SIZE + next + count - 1))',
      replacement: 'if (!isKnown.hasRun) [isKnown.hasRun, next] = [true, 1]; while (false)',
    },
  },
  {
    title: 'an HSM that ignores the records after its snapshot',
    promise: 'P4',
    first: 1,
    mutant: {
      name: 'snapshot-without-tail',
      module: `${EVENT_STORE}/verify-log.ts`,
      search: 'if (from <= position &&',
      replacement: 'if (start.revision === 0 && from <= position &&',
    },
  },
  {
    title: 'an HSM that does not check its log against its head file',
    promise: 'P1',
    mutant: {
      name: 'ignore-a-rollback',
      module: `${EVENT_STORE}/verify-log.ts`,
      search: 'if (cell.revision > head.revision) {',
      replacement:
        'if (cell.revision > head.revision) {\n' +
        'return E.right({ ...head, bootCounter: Math.max(head.bootCounter, cell.bootCounter) });',
    },
  },
  {
    title: 'an audit sink that accepts records after a gap',
    promise: 'P6',
    mutant: {
      name: 'close-the-audit-gap',
      module: `${AUDIT_SINK}/take-run.ts`,
      search: "return E.left({ _tag: 'RunAhead' })",
      replacement: 'return auditEvents(engine, log, source, run.records);',
    },
  },
  {
    title: 'an HSM that reuses one nonce',
    promise: 'P5',
    first: 1,
    mutant: {
      name: 'forget-a-nonce',
      module: `${HSM}/keys/sealer.ts`,
      search: 'const nonce = random.bytes(NONCE_SIZE)',
      replacement: 'const nonce = new Uint8Array(NONCE_SIZE);',
    },
  },
  {
    title: "an audit sink that stores only one of an event's audit records",
    promise: 'P6',
    mutant: {
      name: 'leave-audit-records-out',
      module: `${AUDIT_SINK}/take-run.ts`,
      search: 'for (const each of audited.records) {',
      replacement: 'for (const each of audited.records.slice(0, 1)) {',
    },
  },
  {
    title: 'an HSM that publishes records before they are durable',
    promise: 'P6',
    mutant: {
      name: 'publish-before-append',
      module: `${EVENT_STORE}/writer.ts`,
      search: 'const stored = await store.batch([...operations, headPut])',
      replacement:
        'const before = durable; durable = head; committed.emit({ from, records }); durable = before; const stored = await store.batch([...operations, headPut]);',
    },
  },
  {
    title: 'a client that retries with a new command id',
    promise: 'P1',
    mutant: {
      name: 'new-command-id',
      module: 'client/src/application/make-keys.ts',
      search: 'ask(link, id,',
      replacement: 'ask(link, commandId(cluster),',
    },
  },
  {
    title: 'an HSM that forgets executed commands',
    promise: 'P1',
    mutant: {
      name: 'forget-command-ids',
      module: 'domain/src/hsm/repetition.ts',
      search: 'const before = commands.get(commandId)',
      replacement: 'const before = undefined;',
    },
  },
  {
    title: 'an HSM that forgets executed commands when it restarts',
    promise: 'P4',
    mutant: {
      name: 'forget-command-ids-on-restart',
      module: `${HSM}/log/hsm-log.ts`,
      search: 'const state = folded.right',
      replacement: 'const state = folded.right; state.commands.clear();',
    },
  },
  {
    title: 'a channel that accepts replayed frames',
    promise: 'P5',
    mutant: {
      name: 'take-replayed-frames',
      module: 'crypto/src/noise/channel.ts',
      search: 'counter <= highest || ',
      replacement: '',
    },
  },
  {
    title: 'a log reader that does not verify MACs',
    promise: 'P6',
    mutant: {
      name: 'no-mac-check',
      module: `${EVENT_STORE}/verify.ts`,
      search: 'if (mac !== undefined && !equalBytes(macOf(record), mac(next)))',
      replacement: 'if (false)',
    },
  },
  {
    title: 'a merge in which the older change of a key wins',
    promise: 'P1',
    mutant: {
      name: 'older-change-wins',
      module: 'domain/src/sync/merge-record.ts',
      search: 'return a.stamp > b.stamp',
      replacement: 'return a.stamp < b.stamp;',
    },
  },
  {
    title: 'a controller that zeroizes a replaced HSM before its keys are replicated',
    promise: 'P1',
    mutant: {
      name: 'zeroise-before-merge',
      module: 'controller/src/hsm-steps.ts',
      search:
        'const salvaged = await salvage(tools.hsmNodes, step, cluster, () => installMembership(tools, step, cluster))',
      replacement: "const salvaged = 'done';",
    },
  },
  {
    title: 'a merge in which the older change of a certificate wins',
    promise: 'P1',
    mutant: {
      name: 'older-certificate-wins',
      module: 'domain/src/sync/merge.ts',
      search: 'theirs.changed > mine.changed',
      replacement: 'theirs.changed < mine.changed;',
    },
  },
  {
    title: 'a proxy that keeps the memberships only in memory',
    promise: 'P10',
    first: 2,
    mutant: {
      name: 'forget-the-clusters',
      module: 'client/src/follow-clusters.ts',
      search: 'let list = storedList(env, controllerKey)',
      replacement: 'let list',
    },
  },
  ...ACCESS_BUGS,
  ...RECOVERY_BUGS,
]
