import { readFile } from 'node:fs/promises'
import * as kms from '@aws-sdk/client-kms'
import test, { type ExecutionContext } from 'ava'
import type { Action, CheckResult, UserHistory } from '@hsmlab/audit'
import { seededRandom } from '@hsmlab/ports/memory'
import { SEED } from '@hsmlab/ports/seed'
import { checkedClient } from '../kms/clients.ts'
import { consoleActions } from '../support/audit/console-actions.ts'
import { historyOf } from '../support/audit/key-history.ts'
import { ADMIN, type CliLogin, type Instance, startInstance } from '../support/instance.ts'

/** Several users do random things. The test keeps its own list of them, and every audit view must agree with it. */

const STEPS = 36
const USERS = ['alice', 'bob', 'carol']
const ROOT = 'arn:aws:iam::000000000000:root'
const GUEST = 'arn:aws:iam::444455556666:root'
const DAY_MILLIS = 86_400_000

/** `from` and `to` enclose the action, in milliseconds on the moved clock. */
type Done = Readonly<{ by: string; key: string; what: string; from: number; to: number; target?: string }>
type Key = { label: string; owner: string; isSigner: boolean; shared: Set<string> }

const as = (name: string): CliLogin => ({ role: 'crypto-user', pin: `${name}:password1` })

const doRandomThings = async (t: ExecutionContext, instance: Instance): Promise<ReadonlyArray<Done>> => {
  const random = seededRandom(SEED)
  const pick = <A>(list: ReadonlyArray<A>): A | undefined => list[(random.bytes(1)[0] ?? 0) % list.length]
  const done: Done[] = []
  const keys: Key[] = []
  let [ahead, isZoneLost] = [0, false]
  const doing = async (by: string, key: string, what: string, work: () => Promise<unknown>) => {
    const from = Date.now() + ahead
    await work()
    done.push({ by, key, what, from, to: Date.now() + ahead + 1 })
  }
  const cli = async (who: CliLogin, args: string) => {
    const { status, text } = await instance.cloudhsmCli(who, ...args.split(' '))
    if (status !== 0) throw new Error(`${args}: ${text}`)
  }
  const inHsm = (by: string, { label }: Key, what: string, args: string) =>
    doing(by, label, what, () => cli(as(by), args))
  const [own, guest] = ['000000000000', '444455556666'].map((accessKeyId) =>
    checkedClient(t, instance.ready.endpoint, undefined, { accessKeyId }),
  ) as [kms.KMSClient, kms.KMSClient]
  let KeyId: string | undefined
  let isGranted = false

  const signing = ({ label }: Key) =>
    `crypto sign ecdsa --key-filter attr.label=${label} --hash-function sha256 --data aGk=`
  const refusedSign = (by: string, key: Key) =>
    doing(by, key.label, 'refused find', () => t.throwsAsync(cli(as(by), signing(key)), { message: /matched no key/ }))

  const create = async (isSigner: boolean) => {
    const key = { label: `key-${done.length}`, owner: pick(USERS) ?? '', isSigner, shared: new Set<string>() }
    const args = isSigner
      ? `generate-asymmetric-pair ec --curve secp256r1 --public-label ${key.label}.pub --private-label ${key.label} --private-attributes sign=true`
      : `generate-symmetric aes --label ${key.label} --key-length-bytes 32`
    // A search before the creation is no refusal.
    await t.throwsAsync(cli(as(pick(USERS) ?? ''), signing(key)))
    await inHsm(key.owner, key, 'generated', `key ${args}`)
    keys.push(key)
  }
  const share = async (verb: 'share' | 'unshare') => {
    const key = pick(keys.filter(({ shared }) => verb === 'share' || shared.size > 0))
    const other =
      key && pick(USERS.filter((user) => user !== key.owner && key.shared.has(user) === (verb === 'unshare')))
    if (key === undefined || other === undefined) return
    await inHsm(
      key.owner,
      key,
      `${verb}d`,
      `key ${verb} --filter attr.label=${key.label} --username ${other} --role crypto-user`,
    )
    done.push(...done.splice(-1).map((each) => ({ ...each, target: other })))
    key.shared[verb === 'share' ? 'add' : 'delete'](other)
    // Attempts by one user within two seconds would be one count.
    const isFirst = !done.some((each) => each.what === 'refused find' && each.by === other && each.key === key.label)
    if (verb === 'unshare' && isFirst) await refusedSign(other, key)
  }
  const steps = {
    createSigner: () => create(true),
    createSecret: () => create(false),
    share: () => share('share'),
    shareAgain: () => share('share'),
    unshare: () => share('unshare'),
    sign: async () => {
      const key = pick(keys.filter(({ isSigner }) => isSigner))
      // Uses by one user within two seconds would be one count.
      const by =
        key &&
        pick(
          [key.owner, ...key.shared].filter(
            (user) => !done.some((each) => each.what === 'sign' && each.by === user && each.key === key.label),
          ),
        )
      if (key === undefined || by === undefined) return
      await inHsm(by, key, 'sign', signing(key))
    },
    wrap: async () => {
      const key = pick(keys.filter(({ isSigner }) => !isSigner))
      if (key === undefined) return
      await inHsm(
        key.owner,
        key,
        'exported',
        `key wrap aes-no-pad --payload-filter attr.label=${key.label} --wrapping-filter attr.label=of-${key.owner}`,
      )
    },
    delete: async () => {
      const key = keys.length > 3 ? pick(keys) : undefined
      if (key === undefined) return
      await inHsm(key.owner, key, 'deleted', `key delete --filter attr.label=${key.label}`)
      keys.splice(keys.indexOf(key), 1)
    },
    grant: async () => {
      const grant = new kms.CreateGrantCommand({ KeyId, GranteePrincipal: GUEST, Operations: ['Encrypt'] })
      await doing(ROOT, 'alias/key-kms', 'granted', () => own.send(grant))
      isGranted = true
    },
    encrypt: () =>
      doing(GUEST, 'alias/key-kms', isGranted ? 'Encrypt' : 'refused Encrypt', async () => {
        const sent = guest.send(new kms.EncryptCommand({ KeyId, Plaintext: Buffer.from('x') }))
        await (isGranted ? sent : t.throwsAsync(sent))
      }),
    loseZone: async () => {
      t.is((await instance.hsmlab('chaos', ...(isZoneLost ? ['heal'] : ['kill-az', 'us-east-1a']))).status, 0)
      isZoneLost = !isZoneLost
    },
    moveClock: async () => {
      t.is((await instance.hsmlab('clock', 'forward', '1d')).status, 0)
      ahead += DAY_MILLIS
    },
  }

  for (const user of USERS) {
    await cli(ADMIN, `user create --username ${user} --role crypto-user --password password1`)
    await cli(as(user), `key generate-symmetric aes --label of-${user} --key-length-bytes 32 --attributes wrap=true`)
  }
  await doing(
    ROOT,
    'alias/key-kms',
    'created',
    async () => (KeyId = (await own.send(new kms.CreateKeyCommand({}))).KeyMetadata?.Arn),
  )
  await doing(ROOT, 'alias/key-kms', 'alias added', () =>
    own.send(new kms.CreateAliasCommand({ AliasName: 'alias/key-kms', TargetKeyId: KeyId })),
  )
  // Every kind of step runs at least once.
  for (const step of Object.values(steps)) await step()
  for (let step = Object.keys(steps).length; step < STEPS; step += 1) await pick(Object.values(steps))?.()
  await instance.hsmlab('chaos', 'heal')
  return done
}

type ActionSummary = Pick<Action, 'by' | 'what' | 'kind' | 'atMicros'> & Readonly<{ name: string | undefined }>

const isOfTest = ({ name = '' }: ActionSummary): boolean => /^(?:alias\/)?key-/.test(name)

const agrees = (
  t: ExecutionContext,
  view: string,
  all: ReadonlyArray<ActionSummary>,
  done: ReadonlyArray<Done>,
): void => {
  const seen = all.filter(isOfTest)
  t.deepEqual(
    seen.map(({ by, name, what, kind }) => `${by} ${name} ${kind === 'refusal' ? 'refused ' : ''}${what}`),
    done.map(({ by, key, what }) => `${by} ${key} ${what}`),
    `${view}, seed ${SEED}`,
  )
  for (const [index, { from, to, what }] of done.entries()) {
    const at = (seen[index]?.atMicros ?? 0) / 1000
    t.true(
      at >= from - TOLERANCE_MILLIS && at <= to + TOLERANCE_MILLIS,
      `${view}: ${what} at ${at}, done from ${from} to ${to}`,
    )
  }
}

/** The instance derives its wall time from a monotonic clock, and each move of the clock is short by the time of a few calls. */
const TOLERANCE_MILLIS = 250

const named = (lines: UserHistory['lines']): ReadonlyArray<ActionSummary> =>
  lines.map((line) => ({ ...line, name: line.keyNames?.name }))

test('every audit view agrees with what was done: who, what, order and time', async (t) => {
  const instance = await startInstance(t)
  const done = await doRandomThings(t, instance)

  for (const name of new Set(done.map(({ key }) => key))) {
    const { lines } = await historyOf(instance, name)
    agrees(
      t,
      `audit key ${name}`,
      lines.map((line) => ({ ...line, name })),
      done.filter(({ key }) => key === name),
    )
  }
  for (const by of new Set(done.map((each) => each.by))) {
    const { lines } = await instance.asked<UserHistory>('audit', 'user', by)
    agrees(
      t,
      `audit user ${by}`,
      named(lines),
      done.filter((each) => each.by === by || each.target === by),
    )
  }

  agrees(t, 'the console', named((await consoleActions(instance.data, { withLogins: true })).lines), done)

  const { key: name = '' } = done.find(({ what }) => what === 'unshared') ?? {}
  const ofKey = done.filter(({ key }) => key === name)
  await instance.hsmlab('audit', 'key', name, '--bundle', 'bundle.json')
  const { checked } = await instance.asked<{ checked: ReadonlyArray<CheckResult> }>('audit', 'check', 'bundle.json')
  agrees(t, 'a bundle', checked[0]?.history?.lines.map((line) => ({ ...line, name })) ?? [], ofKey)

  t.regex(
    (await instance.hsmlab('audit', 'report', '--out', 'report.html')).text,
    /The clock was moved forward by \d+ day/,
  )
  const rows = (await readFile(instance.file('report-actions.csv'), 'utf8'))
    .split('\r\n')
    .map((row) => row.slice(1, -1).split('","'))
  const fromCsv = rows.map(([time = '', , kind, , by = '', , what = '', , , , , , key]) => ({
    by,
    what,
    kind: kind as Action['kind'],
    atMicros: Date.parse(time) * 1000,
    name: key,
  }))
  agrees(t, "the report's CSV file", fromCsv, done)

  // Without a refusal, `why` prints no time.
  await t.throwsAsync(
    checkedClient(t, instance.ready.endpoint, undefined).send(new kms.DescribeKeyCommand({ KeyId: 'alias/none' })),
  )
  for (const command of ['status', 'replay', 'why']) {
    t.regex((await instance.hsmlab(command)).text, /The clock was moved forward by \d+ day/, command)
  }
  for (const command of ['status', 'learn']) {
    t.true((await instance.asked<{ aheadMicros: number }>(command)).aheadMicros > 0, command)
  }

  const page = await readFile(instance.file('report.html'), 'utf8')
  for (const key of new Set(done.map((each) => each.key))) {
    const folded = page.split(`<b><bdi>${key}</bdi></b>`)[1]?.split('<h3>Used</h3>')[0]?.split('<b>')[0] ?? ''
    const changes = done.filter((each) => each.key === key && !/sign|Encrypt|refused/.test(each.what))
    const cells = [...folded.matchAll(/<bdi>([^<]*)<\/bdi>/g)].map(([, text = '']) => text)
    const verbs = new Set(done.map(({ what }) => what).filter((what) => !/sign|Encrypt|refused/.test(what)))
    t.deepEqual(
      cells.filter((text) => verbs.has(text)),
      changes.map(({ what }) => what),
      `the report's row of ${key}`,
    )
  }
})
