import type { ExecutionContext } from 'ava'
import { endangersHsm, faultKind, faultNames } from '@hsmlab/operator-api'
import { commandsOn } from '../backups/commands.ts'
import { type Arguments, dataOf, startInstance, USER1 } from '../support/instance.ts'
import { requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'

/** A permanent instance that allows single copies, and the test's own list of the keys and users on it. */
export const livedIn = async (t: ExecutionContext, hsms: number, args: Arguments = []) => {
  const all = ['--hsms', String(hsms), '--no-key-availability-check', ...args]
  const instance = await startInstance(t, { permanent: true, args: all })
  await instance.configure('configure-cli', '--disable-key-availability-check')
  const commands = commandsOn(t, instance)
  const hsmsNow = async () => (await instance.status()).clusters[0]?.hsms ?? []
  const first = await hsmsNow()
  const created = new Set<string>()
  const chaos = async (line: string): Promise<string> => {
    const { status, stderr, text } = await instance.hsmlab('chaos', ...line.split(' '))
    t.is(status, 0, text)
    return stderr
  }
  const create = async (name: string): Promise<void> => {
    await commands.generate(name)
    // The command fails if an HSM is down, but the other HSMs have the user.
    const user = `user create --username ${name} --role crypto-user --password password1`
    await instance.cloudhsmCli({ role: 'admin', pin: 'admin:password1' }, ...user.split(' '))
    created.add(`key ${name}`).add(`user ${name}`)
  }
  /** The keys and users of the test that CloudHSM CLI no longer lists. */
  const missing = async (): Promise<ReadonlyArray<string>> => {
    const list = (...line: Arguments) =>
      until(
        () => instance.cloudhsmCli(USER1, ...line),
        ({ status }) => status === 0,
      )
    const keys = dataOf<{ matched_keys: Array<{ attributes: { label: string } }> }>(
      await list('key', 'list', '--max-items', '100'),
    )
    const { users } = dataOf<{ users: Array<{ username: string }> }>(await list('user', 'list'))
    const found = [
      ...keys.matched_keys.map(({ attributes }) => `key ${attributes.label}`),
      ...users.map(({ username }) => `user ${username}`),
    ]
    return [...created].filter((each) => !found.includes(each)).sort()
  }
  const replaced = (hsmId: string) =>
    until(
      hsmsNow,
      (now) => now.length > 0 && now.every((hsm) => hsm.hsmId !== hsmId && hsm.state === 'ACTIVE' && hsm.lag === 0),
    )
  const id = (n: number): string => first[n]?.hsmId ?? ''
  const zone = (n: number): string => first[n]?.availabilityZone ?? ''
  return { ...commands, instance, created, chaos, create, missing, replaced, hsmsNow, id, zone }
}
export type LivedIn = Awaited<ReturnType<typeof livedIn>>

/** The keys and users that a command has named. */
export const namedIn = (text: string): ReadonlyArray<string> =>
  [...text.matchAll(/^ +(key|user) "(\w+)"/gm)].map(([, kind, name]) => `${kind} ${name}`).sort()

/** `prepare` returns the HSM to harm. `lost` is what the case is meant to lose, so that it does not pass by losing nothing. */
export type FaultCase = Readonly<{
  title: string
  hsms: number
  fault: string
  args?: Arguments
  prepare: (lab: LivedIn) => Promise<string>
  lost: ReadonlyArray<string>
  /** Matches a lost deletion or protection in the list. */
  undone?: RegExp
  isUnchecked?: boolean
}>

const BOTH = ['key only', 'user only']

const afterBackup = async (lab: LivedIn): Promise<string> => {
  await lab.create('saved')
  await lab.succeeds('create')
  await lab.create('only')
  return lab.id(0)
}

/** Creates `only` on HSM `n`, while `fault` keeps the other one of two away. */
const onOne =
  (n: number, fault: (lab: LivedIn) => string) =>
  async (lab: LivedIn): Promise<string> => {
    await lab.create('everywhere')
    await lab.chaos(fault(lab))
    await until(lab.hsmsNow, (hsms) => hsms.some(({ state }) => state === 'DEGRADED'))
    await lab.create('only')
    return lab.id(n)
  }
const killed = (n: number) => onOne(n, ({ id }) => `kill-hsm ${id(1 - n)}`)

const then =
  (first: FaultCase['prepare'], ...lines: ReadonlyArray<(lab: LivedIn) => string>) =>
  async (lab: LivedIn): Promise<string> => {
    const target = await first(lab)
    for (const line of lines) await lab.chaos(line(lab))
    return target
  }

const healed =
  (n: number) =>
  async (lab: LivedIn): Promise<string> => {
    await then(killed(n), () => 'heal')(lab)
    await until(lab.hsmsNow, (hsms) =>
      hsms.every(({ state, digest }) => state === 'ACTIVE' && digest === hsms[0]?.digest),
    )
    return lab.id(n)
  }

const NATS = ['--nats', 'local']

export const FAULT_CASES: ReadonlyArray<FaultCase> = [
  { title: 'the other HSM was killed', hsms: 2, fault: 'tamper', prepare: killed(0), lost: BOTH },
  { title: 'only the newer HSM has a user', hsms: 2, fault: 'replace-hsm', prepare: healed(1), lost: ['user only'] },
  ...faultNames.filter(endangersHsm).map((fault) => ({
    title: 'the cluster has one HSM',
    hsms: 1,
    fault,
    prepare: afterBackup,
    lost: fault === 'replace-hsm' ? [] : BOTH,
  })),
  { title: 'the cluster has four HSMs', hsms: 4, fault: 'tamper', prepare: afterBackup, lost: [] },
  { title: 'only the older HSM has a user', hsms: 2, fault: 'replace-hsm', prepare: healed(0), lost: [] },
  { title: 'only the keys were synchronized', hsms: 2, fault: 'lose-storage', prepare: healed(0), lost: ['user only'] },
  { title: 'the other HSM was killed', hsms: 2, fault: 'replace-hsm', prepare: killed(1), lost: [] },
  {
    title: 'the other HSM was cut off',
    hsms: 2,
    fault: 'tamper',
    prepare: onOne(0, ({ zone }) => `cut ${zone(1)}`),
    lost: BOTH,
  },
  ...['kill-hsm', 'pause-hsm', 'cut'].map((away) => ({
    title: `the other copy is under ${away}`,
    hsms: 2,
    fault: 'tamper',
    prepare: then(afterBackup, ({ id }) => `${away} ${id(1)}`),
    lost: [],
  })),
  ...['kill-az', 'pause-az'].map((away) => ({
    title: `the other zone was under ${away} over NATS`,
    hsms: 2,
    args: NATS,
    // A stopped process keeps the lock of its logs.
    isUnchecked: away === 'pause-az',
    fault: 'tamper',
    prepare: onOne(0, ({ zone }) => `${away} ${zone(1)}`),
    lost: BOTH,
  })),
  ...['kill-service', 'pause-service'].map((away) => ({
    title: `the controller is under ${away}`,
    hsms: 1,
    fault: 'tamper',
    prepare: then(afterBackup, () => `${away} controller`),
    lost: BOTH,
  })),
  {
    title: 'the only holder is switched off',
    hsms: 2,
    fault: 'replace-hsm',
    prepare: then(
      killed(0),
      ({ id }) => `kill-hsm ${id(0)}`,
      ({ id }) => `heal ${id(1)}`,
    ),
    lost: BOTH,
  },
  ...['pause-hsm', 'cut'].map((away) => ({
    title: `the only holder is under ${away} until it has left the cluster`,
    hsms: 2,
    fault: 'replace-hsm',
    prepare: async (lab: LivedIn) => {
      await then(
        killed(0),
        ({ id }) => `${away} ${id(0)}`,
        ({ id }) => `heal ${id(1)}`,
      )(lab)
      await until(lab.hsmsNow, ([first, second]) => first?.state === 'DEGRADED' && second?.state === 'ACTIVE')
      return lab.id(0)
    },
    lost: ['user only'],
  })),
  {
    title: 'the other HSM is not ACTIVE yet',
    hsms: 1,
    fault: 'tamper',
    prepare: async (lab) => {
      await lab.create('restored')
      await lab.chaos('slow-join')
      await lab.hsm.createHsm({ ClusterId: (await lab.clusterIds())[0], AvailabilityZone: lab.zone(0) })
      await until(lab.hsmsNow, (hsms) => (hsms[1]?.keys ?? 0) > 0)
      await lab.create('only')
      return lab.id(0)
    },
    lost: BOTH,
  },
  {
    title: 'only the target knows that a key is deleted',
    hsms: 2,
    fault: 'tamper',
    prepare: async (lab) => {
      await killed(0)(lab)
      await lab.cli('key delete --filter attr.label=everywhere')
      lab.created.delete('key everywhere')
      return lab.id(0)
    },
    lost: BOTH,
    undone: /deletion of the key "everywhere"/,
  },
]

/** Compares the list that the fault prints with what is missing after the replacement. */
export const runFaultCase = async (
  t: ExecutionContext,
  { hsms, fault, args, prepare, lost, undone, isUnchecked = false }: FaultCase,
): Promise<void> => {
  if (args === NATS) {
    const binary = requireTool(t, 'nats-server')
    if (binary === undefined) return
    process.env['HSMLAB_NATS_SERVER'] = binary
  }
  const lab = await livedIn(t, hsms, args)
  const target = await prepare(lab)
  const needsYes = lost.length > 0 || isUnchecked
  if (needsYes) {
    const refused = await lab.instance.hsmlab('chaos', fault, target)
    t.is(refused.status, 1, refused.text)
    t.regex(refused.stderr, /Nothing was changed\. Add --yes/)
  }
  const printed = await lab.chaos(`${fault} ${target}${needsYes ? ' --yes' : ''}`)
  if (undone !== undefined) t.regex(printed, undone)
  await lab.chaos('heal')
  await lab.replaced(target)
  // The keys of an HSM that has left are saved some time after its heal.
  const missing = await until(lab.missing, ({ length }) => length <= lost.length).catch(lab.missing)
  t.deepEqual({ named: namedIn(printed), missing }, { named: isUnchecked ? [] : lost, missing: lost }, printed)
  t.is(printed.includes('could not be checked'), isUnchecked, printed)
  if (lost.length === 0) t.is(printed, '')
}

/** The faults that aim at one HSM or zone, and are said to be harmless. */
export const HARMLESS = faultNames.filter((name) => {
  const { target = '', required } = faultKind(name)
  return (
    !endangersHsm(name) && ['hsm', 'zone', 'place', 'places'].includes(target) && Object.keys(required).length === 1
  )
})
