import { cpSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { checkProofs } from '../../src/provable/check.ts'
import { logKey } from '../../src/provable/log-key.ts'
import { earlierCheckpoints, publish } from '../../src/provable/publish.ts'
import { bundleKeyHistory, exportLogs, proveGrowth, proveRecord } from '../../src/provable/signer.ts'
import { dataFolder, ONE_RESET, put, temporaryFolder } from '../support/data-folder.ts'
import { right } from '../support/results.ts'
import { createKey, generate, kms, use } from '../support/script.ts'

/** Signs a log of KMS that has an entry for each character of `entries`. */
const sign = async (root: string, entries: string, resets = 0) => {
  const read = async (visit: (entry: Uint8Array, index: number) => void) =>
    E.right(entries.split('').forEach((entry, index) => visit(utf8Bytes(entry), index)))
  const checkpoints = right(await earlierCheckpoints(join(root, 'audit-log')))
  return publish(
    root,
    right(await logKey(root, true)),
    { name: 'kms', findings: [], read },
    { target: join(root, 'audit-log'), checkpoints, resets, exportsAll: true },
  )
}
const signAnew = async (root: string, entries: string, resets = 0) => {
  rmSync(join(root, 'audit-log'), { recursive: true, force: true })
  return right(await sign(root, entries, resets))
}
const areValid = async (root: string, key: string, ...texts: ReadonlyArray<string>): Promise<boolean> =>
  right(
    await checkProofs(
      texts.map((text, index) => put(root, `evidence-${index}`, text)),
      key,
    ),
  ).sound
const withOtherRecord = (proof = ''): string => proof.replace(/^extra .*/m, 'extra e30=')
const NOT_SIGNED = { left: { code: 'CheckpointRefused' } }

test('a log is signed again only if it continues its last checkpoint, under the same key', async (t) => {
  const root = temporaryFolder(t)
  for (const entries of ['12', '12', '123']) t.is(right(await sign(root, entries)).records, entries.length)
  for (const entries of ['12', '193', '1934']) t.like(await sign(root, entries), NOT_SIGNED, entries)
  rmSync(join(root, 'audit-log/kms/checkpoint'))
  t.like(await sign(root, '129'), NOT_SIGNED)
  rmSync(join(root, 'keys'), { recursive: true })
  t.like(await sign(root, '123'), NOT_SIGNED)
})

test('a log is not signed during a reset, or after the record of resets was removed', async (t) => {
  const root = temporaryFolder(t)
  const path = put(root, 'resets.json', ONE_RESET)
  t.like(await sign(root, '1'), { left: { code: 'CheckpointUnwritten' } })
  right(await sign(root, '1', 1))
  rmSync(path)
  t.like(await sign(root, '1'), NOT_SIGNED)
})

test('two checkpoints of one size may differ only across a reset', async (t) => {
  const root = temporaryFolder(t)
  const { key, checkpoint } = await signAnew(root, '12')
  t.true(await areValid(root, key, checkpoint, checkpoint))
  t.false(await areValid(root, key, checkpoint, (await signAnew(root, '13')).checkpoint))
  put(root, 'resets.json', ONE_RESET)
  t.true(await areValid(root, key, checkpoint, (await signAnew(root, '13', 1)).checkpoint))
})

test('one altered, foreign or unreadable checkpoint fails the whole check', async (t) => {
  const root = temporaryFolder(t)
  const { key, checkpoint } = await signAnew(root, '12')
  const foreign = await signAnew(temporaryFolder(t), '123')
  for (const other of [
    checkpoint.replace('\n2\n', '\n3\n'),
    checkpoint.replace('/kms', '/cloudtrail'),
    foreign.checkpoint,
    'text',
  ])
    t.false(await areValid(root, key, checkpoint, other))
  t.false(right(await checkProofs([foreign.folder], key)).sound)
  t.false(right(await checkProofs([join(root, 'keys')], key)).sound)
})

test('an exported log fails its check if an entry or a tile differs from the signed ones', async (t) => {
  const { folder, key } = await signAnew(temporaryFolder(t), '12')
  const other = await signAnew(temporaryFolder(t), '13')
  t.true(right(await checkProofs([folder], key)).sound)
  for (const replaced of ['tile/0', 'tile']) {
    cpSync(join(other.folder, replaced), join(folder, replaced), { recursive: true })
    t.false(right(await checkProofs([folder], key)).sound, replaced)
  }
})

test('a proof holds for its own record, and has no sealed key material', async (t) => {
  const root = await dataFolder(t, [createKey(), kms('KeyDisabled')])
  const { proof } = right(await proveRecord(root, { log: 'kms', index: 0 }))
  right(await exportLogs(root, {}))
  const keysFrom = join(root, 'audit-log', 'keys')
  const report = right(await checkProofs([put(root, 'audit-log/proof', proof)], undefined))
  t.like(report, { sound: true, keysFrom, checked: [{ entry: { type: 'KeyCreated' } }] })
  t.notRegex(JSON.stringify(report.checked[0]?.entry), /sealed/)
  t.false(await areValid(root, keysFrom, withOtherRecord(proof)))
  t.like(await proveRecord(root, { log: 'kms', index: 2 }), { left: { code: 'NoRecord' } })
})

test('growth is proved only from a checkpoint that the log continues, and a reset excuses only what it discarded', async (t) => {
  const [earlier, root] = [await dataFolder(t, [createKey()]), await dataFolder(t, [createKey(), kms('KeyDisabled')])]
  right(await exportLogs(earlier, { only: ['kms'] }))
  const older = readFileSync(join(earlier, 'audit-log/kms/checkpoint'), 'utf8')
  const { key, checkpoint: forked } = await signAnew(earlier, '1')
  cpSync(join(earlier, 'keys'), join(root, 'keys'), { recursive: true })
  const { proof } = right(await proveGrowth(root, put(root, 'older', older)))
  t.true(await areValid(root, key, proof, older))
  t.false(await areValid(root, key, proof, forked))
  t.false(await areValid(root, key, proof))
  right(await exportLogs(root, {}))
  const newer = join(root, 'audit-log/kms/checkpoint.2')
  t.like(await proveGrowth(root, newer, join(root, 'older')), { left: { code: 'CheckpointForeign' } })
  for (const [signedSizes, code] of [
    [{}, 'LogChanged'],
    [{ kms: 2 }, 'LogChanged'],
    [{ kms: 1 }, 'LogReset'],
  ] as const) {
    put(root, 'resets.json', { ...ONE_RESET, signedSizes })
    t.like(await proveGrowth(root, put(root, 'older', forked)), { left: { code } })
  }
})

test('a bundle is valid only with its signed history and the proof of each record', async (t) => {
  const root = await dataFolder(t, [generate(1, 'key'), use(1), use(1)])
  const { text, key } = right(await bundleKeyHistory(root, 'key', {}))
  const bundle = JSON.parse(text) as Readonly<{ proofs: Record<string, string> }>
  t.true(await areValid(root, key, text))
  t.like(right(await checkProofs([put(root, 'bundle', text)], undefined)).checked, [{ sound: true, ownKey: key }])
  t.false(await areValid(root, key, text.replace('"user1"', '"user2"')))
  const other = temporaryFolder(t)
  t.false(await areValid(root, (await signAnew(other, '1')).key, text))
  cpSync(join(other, 'keys'), join(root, 'keys'), { recursive: true })
  const foreign = right(await proveRecord(root, { log: 'key-uses', index: 1 })).proof
  for (const proof of [
    undefined,
    'text',
    foreign,
    bundle.proofs['key-uses/0'],
    withOtherRecord(bundle.proofs['key-uses/1']),
  ])
    t.false(await areValid(root, key, JSON.stringify({ ...bundle, proofs: { ...bundle.proofs, 'key-uses/1': proof } })))
})

test('a stopped folder is signed without a new file, with the key that a later export stores', async (t) => {
  const [root, out] = [await dataFolder(t, [createKey()]), temporaryFolder(t)]
  const before = readdirSync(root, { recursive: true })
  const { proof } = right(await proveRecord(root, { log: 'kms', index: 0 }))
  right(await exportLogs(root, { out }))
  t.deepEqual(readdirSync(root, { recursive: true }), before)
  t.true(right(await checkProofs([out], undefined)).sound)
  right(await exportLogs(root, {}))
  t.true(await areValid(root, join(root, 'audit-log/keys'), proof))
  await signAnew(root, 'x')
  t.like(right(await exportLogs(root, { only: ['kms'], out })).logs, [{ published: NOT_SIGNED }])
})
