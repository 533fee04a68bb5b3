import { writeFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { connectControl } from '@hsmlab/adapter-node/local'
import { type FindingsReport, type KeyUse, readUses, withAllLogs } from '@hsmlab/audit'
import { historyOf } from '../support/audit/key-history.ts'
import { files, type Programs, systemPrograms } from '../support/pkcs11.ts'
import { type Home, type Instance, makeHome, PIN, startInstance, up } from '../support/instance.ts'
import { until } from '../support/until.ts'

export const usesIn = async ({ data }: Pick<Home, 'data'>): Promise<ReadonlyArray<KeyUse>> => {
  const uses: KeyUse[] = []
  const read = await withAllLogs(data, (logs) => readUses(logs, (use) => void uses.push(use)))
  if (E.isLeft(read)) throw new Error(read.left.message)
  return uses
}

/** The position in the log of a use in its middle. Other records, such as searches that found no key, depend on timing. */
export const positionOfUse = async ({ data }: Pick<Home, 'data'>): Promise<number | undefined> => {
  const positions: number[] = []
  const read = await withAllLogs(data, (logs) => readUses(logs, (_use, index) => void positions.push(index + 1)))
  if (E.isLeft(read)) throw new Error(read.left.message)
  return positions[positions.length >> 1]
}

/** The sums of the counts, by user, program, operation and return code. */
export const sumsOf = (uses: ReadonlyArray<KeyUse>): Readonly<Record<string, number>> => {
  const sums: Record<string, number> = {}
  for (const { user, program, operation, refusal, count } of uses) {
    const name = [user, program, operation, ...(refusal === undefined ? [] : [refusal.code])].join(' ')
    sums[name] = (sums[name] ?? 0) + count
  }
  return sums
}

/** Generates a key pair, and returns a function that signs with it. pkcs11-tool passes a long message in parts. */
export const signer = async (
  home: Home,
  programs: Programs,
  id = '01',
  mechanism = 'ECDSA-SHA256',
): Promise<() => Promise<unknown>> => {
  await writeFile(home.file('message'), 'x'.repeat(mechanism === 'ECDSA' ? 32 : 5000))
  await programs.asUser(
    '--keypairgen',
    '--private',
    '--key-type',
    'EC:prime256v1',
    '--id',
    id,
    '--label',
    `pair${id}`,
    '--usage-sign',
  )
  return () =>
    programs.asUser('--sign', '--mechanism', mechanism, '--id', id, ...files(programs, 'message', 'signature'))
}

export const ownModule = (t: ExecutionContext, instance: Instance): Programs | undefined =>
  systemPrograms(t, instance, 'libhsmlab_pkcs11.so')

/** The number of records on disk. Querying the log lengths does not flush pending counts. */
const lengthIn = async ({ data }: Home): Promise<number> => {
  const control = await connectControl(data)
  if (E.isLeft(control)) throw new Error(control.left.message)
  const answer = await control.right.call('logs', {})
  control.right.close()
  return E.isLeft(answer) ? 0 : (answer.right.logs.find(({ log }) => log === 'key-uses')?.length ?? 0)
}

const signatures = async (home: Home): Promise<number | undefined> =>
  sumsOf(await usesIn(home))['user1 pkcs11-tool sign']

const showsOneGap = async (t: ExecutionContext, home: Home): Promise<void> => {
  for (const view of [['key', 'idle'], ['user', 'user1'], ['inventory'], ['verify']]) {
    const { status, text } = await home.hsmlab('audit', ...view)
    t.deepEqual([status, text.match(/INCOMPLETE: key-uses .* did not stop cleanly/g)?.length], [0, 1], text)
    if (view[0] === 'verify') t.is(text.match(/INCOMPLETE: cloudtrail .* did not stop cleanly/g)?.length, 1, text)
  }
  const { findings, notes } = await home.asked<FindingsReport>('audit', 'findings')
  t.regex(notes.join(), /did not stop cleanly/)
  t.false(findings.some(({ rule }) => rule === 'unused-key'))
}

/** `args`: options of `hsmlab up`. */
export const outlivesFaults = async (t: ExecutionContext, ...args: ReadonlyArray<string>): Promise<void> => {
  const options = [...args, '--allow-rule', 'non-sensitive-key']
  const instance = await startInstance(t, { permanent: true, args: options })
  const programs = ownModule(t, instance)
  if (programs === undefined) return
  const sign = await signer(instance, programs)
  await sign()
  await until(
    () => lengthIn(instance),
    (length) => length === 2,
  )
  await programs.asUser('--keygen', '--private', '--key-type', 'AES:32', '--label', 'idle', '--sensitive')
  await programs.asUser('--keygen', '--private', '--key-type', 'AES:32', '--label', 'open', '--extractable')
  const read = () => programs.tool('--login', '--pin', PIN, '--read-object', '--type', 'secrkey', '--label', 'open')
  const reads = async () => (await historyOf(instance, 'open')).lines.filter(({ kind }) => kind === 'export').length
  const readsBefore = await reads()
  t.like(await read(), { status: 0 })
  // Services in processes of their own stop cleanly when the operator is killed.
  for (const service of args.length === 0 ? [] : ['proxy', 'region'])
    await instance.hsmlab('chaos', 'kill-service', service)
  await instance.kill()
  // A client proxy in a separate process keeps the log locked until it detects the exit.
  t.is(
    await until(
      () => signatures(instance).catch(() => undefined),
      (count) => count !== undefined,
    ),
    1,
  )
  await showsOneGap(t, instance)
  await instance.hsmlab('save', 'killed.tgz')
  const restored = await makeHome(t)
  await (await up(t, restored, '--from', instance.file('killed.tgz'))).stop()
  t.is((await historyOf(restored, 'idle')).gaps.length, 1)

  const again = await up(t, instance, ...options)
  await instance.hsmlab('chaos', 'disk-full', 'proxy')
  await sign()
  t.is((await until(instance.status, ({ logProblems }) => logProblems !== undefined)).logProblems?.[0]?.log, 'key-uses')
  await sign()
  t.regex((await read()).text, /value is withheld.* is full/)
  await instance.hsmlab('chaos', 'heal')
  await until(instance.status, ({ logProblems }) => logProblems === undefined)
  t.is(await signatures(instance), 3)
  await sign()
  await again.stop()
  t.is(await signatures(instance), 4)
  t.is(await reads(), readsBefore + 1)
  await showsOneGap(t, instance)
}
