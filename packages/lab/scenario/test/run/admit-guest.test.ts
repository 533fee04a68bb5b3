import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Fault, LoginState, Loss } from '@hsmlab/operator-api'
import { readScenario } from '../../src/file/read-scenario.ts'
import type { RunningInstance } from '../../src/ports/instance.ts'
import { admitGuest } from '../../src/run/admit-guest.ts'

const HSMS = ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb', 'hsm-ccccccccccc', 'hsm-ddddddddddd']
const PRECIOUS: Loss = { kind: 'key', clusterId: 'c', handle: '0x1', label: 'precious' }

type World = Readonly<{
  isShipped?: boolean
  /** The HSM with the only copy of a key. */
  holder?: number
  logins?: Readonly<Record<string, LoginState>>
  store?: string
  /** What a fault on that HSM loses, in the place of that key. */
  lost?: (fault: Fault) => ReadonlyArray<Loss>
  declines?: boolean
  isAway?: 'losses' | 'logins'
}>

const AWAY = E.left({ code: 'ServiceAway', message: 'no answer' })

/** Admits a scenario to an instance of four HSMs, whose users are `bob` and `bob_2`. */
const admit = async (body: string, { isShipped = true, holder, lost, logins, store, declines, isAway }: World = {}) => {
  const hsms = HSMS.map((hsmId, i) => ({
    hsmId,
    availabilityZone: `us-east-1${'abcc'[i]}`,
    state: 'ACTIVE',
    digest: 'd',
  }))
  const states = Object.entries({ admin: 'holds', user1: 'holds', ...logins })
  const instance = {
    status: async () => E.right({ clusters: [{ clusterId: 'c', availabilityZones: ['us-east-1a'], hsms }] }),
    stoppable: async () => E.right(['proxy']),
    cluster: async () => E.right({ clusterId: 'c' }),
    aws: async () =>
      E.right({
        CustomKeyStores: [
          { CloudHsmClusterId: 'other', ConnectionState: 'CONNECTED' },
          ...(store ? [{ CloudHsmClusterId: 'c', ConnectionState: store, CustomKeyStoreId: 'cks' }] : []),
        ],
      }),
    publishedLogins: async () =>
      isAway === 'logins'
        ? AWAY
        : E.right({ clusters: [{ clusterId: 'c', logins: states.map(([username, state]) => ({ username, state })) }] }),
    contents: async () =>
      E.right({
        hsms: [
          { isMember: true, users: ['bob', 'bob_2'] },
          { isMember: false, users: ['carol'] },
        ],
      }),
    alarms: async () => E.right({ nowMicros: 0, alarms: [{ periodSeconds: 60, evaluationPeriods: 5 }] }),
    clockLosses: async (millis: number) => E.right({ losses: [{ kind: 'backup', id: `${millis / 60_000} minutes` }] }),
    losses: async (faults: ReadonlyArray<Fault>) =>
      isAway === 'losses' && faults.length > 0
        ? AWAY
        : E.right({
            losses: faults.flatMap((each) =>
              'hsm' in each && each.hsm === HSMS[holder ?? -1] ? (lost?.(each) ?? [PRECIOUS]) : [],
            ),
          }),
  } as unknown as RunningInstance
  const read = readScenario(`name: it\nduration: 9s\n${body}`)
  if (E.isLeft(read)) throw new Error(JSON.stringify(read.left))
  const [lines, asked] = [[] as string[], [] as Loss[]]
  const result = await admitGuest(read.right, instance, {
    name: 'the instance in /data',
    isShipped,
    seed: 1,
    log: (line) => void lines.push(line),
    confirm: async (_action, losses) =>
      asked.push(...losses) > 0 && declines
        ? E.left({ code: 'NotConfirmed', message: 'declined' })
        : E.right(undefined),
    signal: new AbortController().signal,
  })
  return { lines, asked, refusal: E.isLeft(result) ? result.left.message : '', ...(E.isRight(result) && result.right) }
}

const steps = (...all: ReadonlyArray<string>): string =>
  `timeline: [${all.map((each) => `{ at: 1s, ${each} }`).join()}]\n`

test('a shipped scenario is refused if a fault can hit the HSM with a last copy, and only then', async (t) => {
  const creator = 'do: create-key, key: k1'
  for (const [body, holders] of [
    [steps('fault: tamper, hsm: hsm-2'), [1]],
    [steps('fault: flip-bit, hsm: hsm-1', 'fault: roll-back, hsm: hsm-3'), [0, 2]],
    [steps('fault: replace-hsm, hsm: all-hsms-but-one'), [0, 1, 2]],
    [steps('fault: lose-storage, hsm: any-hsm'), [0, 1, 2, 3]],
    [steps(creator, 'fault: tamper, hsm: creator of k1'), [0, 1, 2, 3]],
    [`incident: { source: x }\n${steps('fault: replace-hsm, hsm: hsm-1')}`, [0, 1, 2, 3]],
    [steps('fault: kill-hsm, hsm: all-hsms'), []],
  ] as const) {
    const results = await Promise.all(HSMS.map((_, holder) => admit(body, { holder })))
    t.deepEqual(
      results.flatMap(({ refusal }, i) => (refusal === '' ? [] : i)),
      [...holders],
      body,
    )
    for (const { refusal, lines } of results.filter((each) => each.refusal !== '')) {
      t.regex(refusal, /^At worst, it destroys:\n {2}key "precious"[^\n]*\nNothing was changed\..* --fresh/)
      t.deepEqual(lines, [])
    }
  }
})

test('losses that cannot be checked refuse a shipped scenario', async (t) => {
  t.regex(
    (await admit(steps('fault: tamper, hsm: hsm-1'), { isAway: 'losses' })).refusal,
    /could not be checked: no answer/,
  )
})

test("the user's own file names each loss once, and runs unless the user declines", async (t) => {
  const body = steps(
    'fault: tamper, hsm: hsm-1',
    'fault: tamper, hsm: any-hsm',
    'do: create-user, user: bob, expect: anything',
    'do: delete-user, user: bob',
    'do: lock-out, user: bob_2',
    'do: delete-user, user: carol',
  )
  const { asked, scenario } = await admit(body, { isShipped: false, holder: 0 })
  t.like(asked, [PRECIOUS, { kind: 'user', username: 'bob' }, { kind: 'password', username: 'bob_2' }])
  t.is(asked.length, 3)
  t.like(scenario?.timeline?.[2], { action: { user: 'bob' } })
  t.is((await admit(body, { isShipped: false, holder: 0, declines: true })).refusal, 'declined')
})

test('a step that deletes an HSM names the users that only it has, but not the keys that it hands over', async (t) => {
  const eve: Loss = { kind: 'user', clusterId: 'c', username: 'eve', role: 'admin' }
  const lost = ({ fault }: Fault): ReadonlyArray<Loss> => (fault === 'tamper' ? [PRECIOUS, eve] : [])
  const body = steps('do: delete-hsm, hsm: hsm-1')
  t.deepEqual((await admit(body, { isShipped: false, holder: 0, lost })).asked, [eve])
  t.deepEqual((await admit(body, { isShipped: false, holder: 1, lost })).asked, [])
})

test('a scenario with alarms names what its furthest move of the clock deletes', async (t) => {
  const body = `${steps('fault: kill-hsm, hsm: hsm-1')}assertions: [{ alarmFires: { name: down, within: 9m } }]`
  t.deepEqual((await admit(body, { isShipped: false })).asked, [{ kind: 'backup', id: '40 minutes' }])
})

test('a scenario is refused if it needs a published password that may not work, and only then', async (t) => {
  for (const [body, needed] of [
    ['load: [{ name: a, kind: login }]', ['user1']],
    ['load: [{ name: a, kind: create-users }]', ['admin']],
    ['setup: { keys: [{ name: k }], users: [{ name: eve }] }', ['user1', 'admin']],
    ['setup: { keys: [{ name: k, type: kms }] }', ['admin']],
    [steps('do: log-in, user: admin, role: admin'), ['admin']],
    [steps('do: log-in, user: user1'), ['user1']],
    [steps('do: set-password, user: eve'), ['admin']],
    [steps('fault: kill-az, zone: zone-1'), []],
  ] as const) {
    for (const username of ['user1', 'admin'] as const) {
      const { refusal } = await admit(body, { logins: { [username]: 'changed' } })
      const isNeeded = (needed as ReadonlyArray<string>).includes(username)
      t.regex(refusal, isNeeded ? new RegExp(`password of ${username} .* changed[^]*--fresh`) : /^$/, body)
    }
    t.is((await admit(body, { isAway: 'logins' })).refusal !== '', needed.length > 0, body)
  }
})

test("a shipped scenario avoids the user's names, and expects the HSMs that it found", async (t) => {
  const { scenario } = await admit(
    `setup: { users: [{ name: carol }] }\n${steps('do: create-user, user: bob')}` +
      'assertions: [user: { user: bob, is: everywhere }, hsms: { active: 3 }]',
  )
  t.like(scenario, {
    setup: { users: [{ name: 'carol' }] },
    timeline: [{ action: { user: 'bob_3' } }],
    assertions: [{ params: { user: 'bob_3' } }, { params: { active: 4 } }],
  })
})

test('the announcement names the instance, the way around it, and what lasts', async (t) => {
  const { lines } = await admit(
    steps(
      'fault: tamper, hsm: hsm-1',
      'random: [restart-service], every: 1s',
      'do: create-key, key: kept',
      'do: create-key, key: brief, session: true',
      'do: create-key, key: gone',
      'do: delete-key, key: gone',
      'do: create-user, user: bob',
    ),
  )
  t.deepEqual(lines, [
    'it will disturb the instance in /data. To use a temporary instance, add --fresh.',
    "If it passes, it leaves a replaced HSM, a possible gap in that HSM's log, a possible gap in the logs of a killed service, the key it-*-kept, the user bob_3.",
  ])
  t.is(
    (await admit(steps('fault: kill-az, zone: zone-1'))).lines[1],
    'If it passes, it leaves only records in the logs.',
  )
})

test('a shipped scenario runs its KMS client only if the cluster has a connected key store', async (t) => {
  const body = 'load: [{ name: kms, kind: encrypt-kms }]'
  for (const [world, clients, line] of [
    [{ store: 'CONNECTED' }, 1, /leaves a KMS key that is pending deletion\.$/],
    [{ store: 'DISCONNECTED' }, 0, /only records.* without the KMS client/],
    [{}, 0, /only records.* without the KMS client/],
    [{ isShipped: false }, 1, /leaves the key store of alias\/hsmlab/],
  ] as const) {
    const { scenario, lines } = await admit(body, world)
    t.is(scenario?.load?.length, clients)
    t.regex(lines[1] ?? '', line)
  }
})

test('a shipped scenario is refused if the cluster lacks its HSM, or if the key store is not connected', async (t) => {
  t.regex((await admit(steps('fault: disk-full, place: hsm-5'))).refusal, /needs 5 HSMs, and the cluster has 4/)
  t.is((await admit(steps('fault: disk-full, place: hsm-4'))).refusal, '')
  const kmsKey = 'setup: { keys: [{ name: k, type: kms }] }'
  t.regex((await admit(kmsKey, { store: 'FAILED' })).refusal, /key store cks, which is not connected/)
  t.is((await admit(kmsKey, { store: 'CONNECTED', logins: { admin: 'changed' } })).refusal, '')
})

test('the announcement says when the steps delete the last HSM', async (t) => {
  const deletions = [1, 2, 3, 4].map((number) => `do: delete-hsm, hsm: hsm-${number}`)
  t.regex((await admit(steps(...deletions), { isShipped: false })).lines.join(), /a cluster without HSMs/)
  t.notRegex((await admit(steps(...deletions.slice(1)), { isShipped: false })).lines.join(), /without HSMs/)
})
