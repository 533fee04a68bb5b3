import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { CAPABILITY_TITLES } from '@hsmlab/operator-api'
import { sleep } from '@hsmlab/ports'
import { connectProgram, type Program } from '@hsmlab/scenario/program'
import { PIN } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { startMemoryServices } from './memory-services.ts'
import {
  awsCalls,
  type Break,
  type Calls,
  contradictions,
  falseBlame,
  HARMS,
  isHealthy,
  titleOf,
  tryCalls,
} from './oracle.ts'

const [NODE_A, NODE_B] = ['hsm-node-us-east-1a', 'hsm-node-us-east-1b']
const LABEL = Buffer.from('signer')
const SERVICES = [NODE_A, NODE_B, 'controller', 'audit-sink', 'region', 'client-proxy']
const SINGLES = [...SERVICES, 'nats-us-east-1a', 'nats'].flatMap((target) => HARMS.map((harm) => ({ harm, target })))
const INJECTED = SERVICES.map((target): Break => ({ harm: 'chaos cut', target }))

const pairsOf = (all: ReadonlyArray<Break>) =>
  all.flatMap((one, at) =>
    all.slice(at + 1).flatMap((other) => (one.target.startsWith(other.target) ? [] : [[one, other]])),
  )

/** In virtual time. A call of a program gives up after ten seconds. */
const [CALL_MILLIS, STATUS_MILLIS_MAX, RECOVERY_MILLIS_MAX] = [12_000, 2500, 60_000]

const startLab = async (t: ExecutionContext, args: ReadonlyArray<string> = []) => {
  const lab = await startMemoryServices(t, args)
  const { clock, during, status, setBreaks } = lab
  const inNewProgram = (work: (program: Program, session: number) => Promise<unknown>) => async () => {
    const program = await connectProgram(lab.pkcs11Socket)
    try {
      const session = await program.openSession()
      await program.login(session, PIN)
      await work(program, session)
    } finally {
      program.close()
    }
  }
  await during(inNewProgram((program, session) => program.generateEc(session, { CKA_TOKEN: true, CKA_LABEL: LABEL }))())
  const calls: Calls = {
    useHsmKeys: inNewProgram(async (program, session) => {
      const [key = 0] = await program.find(session, { CKA_LABEL: LABEL, CKA_SIGN: true })
      if (E.isLeft(await program.signDigest(session, key, new Uint8Array(32)))) throw new Error('no signature')
    }),
    createHsmKeys: inNewProgram((program, session) => program.generateAes(session, { CKA_TOKEN: true })),
    ...(await during(awsCalls(lab.endpoint))),
  }

  const recover = async (breaks: ReadonlyArray<Break>) => {
    await setBreaks([])
    const end = clock.monotonicMillis() + RECOVERY_MILLIS_MAX
    for (let seen = await status(); !isHealthy(seen); seen = await status()) {
      if (clock.monotonicMillis() > end)
        throw new Error(`no recovery from ${titleOf(breaks)}: ${JSON.stringify(seen.diagnosis)}`)
      await sleep(clock, 250)
    }
    await sleep(clock, 2000)
  }
  const check = async (breaks: ReadonlyArray<Break>) => {
    await setBreaks(breaks)
    const [startMillis, startMicros] = [clock.monotonicMillis(), clock.wallMicros()]
    const first = await status()
    const wrong = clock.monotonicMillis() - startMillis > STATUS_MILLIS_MAX ? ['the status is late'] : []
    const results = await tryCalls(calls, sleep(clock, CALL_MILLIS))
    // The effect of a new partition is unknown for two seconds, because the network may only be slow.
    if (breaks.some(({ harm }) => harm === 'chaos cut')) await sleep(clock, 2000)
    const [later, { refusals }] = await Promise.all([status(), lab.refusals()])
    wrong.push(...falseBlame(breaks, first), ...contradictions(breaks, later, results))
    for (const { atMicros, call, cause, outages = [] } of refusals)
      if (atMicros > startMicros && !later.diagnosis?.causes.some(({ text }) => outages.includes(text)))
        wrong.push(`why names no cause of the status for ${call}: ${cause}`)
    await recover(breaks)
    return { results, wrong: wrong.map((text) => `${titleOf(breaks)}: ${text}`) }
  }
  await during(recover([]))
  return (breaks: ReadonlyArray<Break>) => during(check(breaks))
}

const matrix =
  (cases: ReadonlyArray<ReadonlyArray<Break>>, ...args: ReadonlyArray<string>) =>
  async (t: ExecutionContext) => {
    t.timeout(600_000)
    const check = await startLab(t, args)
    const wrong: string[] = []
    for (const breaks of [[], ...cases, []]) wrong.push(...(await check(breaks)).wrong)
    t.deepEqual(wrong, [])
  }

test.serial('the status agrees with each single fault, and with real calls', matrix(SINGLES.map((each) => [each])))
test.serial(
  'the status agrees with each fault in strict mode too',
  matrix(
    SINGLES.map((each) => [each]),
    '--strict',
  ),
)
test.serial('the status agrees with each pair of faults', matrix(pairsOf(SINGLES)))
test.serial(
  'the status finds the cuts of hsmlab chaos without the list of faults',
  matrix([...INJECTED.map((each) => [each]), ...pairsOf(INJECTED)]),
)

// The fourth HSM is in the zone of NODE_A.
test.serial(
  'the status agrees with real calls when one zone is left, with four HSMs and without the availability check',
  matrix(
    [NODE_A, 'hsm-node-us-east-1c'].map((other) => [NODE_B, other].map((target) => ({ harm: 'kill', target }))),
    '--hsms',
    '4',
    '--no-key-availability-check',
  ),
)

const ROWS: Readonly<Record<string, ReadonlyArray<string>>> = {
  'one HSM node': [NODE_A],
  'two of three HSM nodes': [NODE_A, NODE_B],
  'the controller': ['controller'],
  'the audit sink': ['audit-sink'],
  'the client proxy': ['client-proxy'],
  'the region service': ['region'],
  'one of three NATS servers': ['nats-us-east-1a'],
  'all NATS servers': ['nats'],
}

test.serial("the manual's table of what still works agrees with real calls", async (t) => {
  const page = await readFile(join(root, 'docs/chaos/status.md'), 'utf8')
  const lines = /^\| Killed or paused.*\n.*\n((?:\|.*\n)+)/m.exec(page)?.[1]?.trim().split('\n') ?? []
  const rows = lines.map((line) =>
    line
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim()),
  )
  t.deepEqual(
    rows.map(([title]) => title),
    Object.keys(ROWS),
  )
  const check = await startLab(t)
  for (const [title = '', ...cells] of rows) {
    for (const harm of ['kill', 'pause'] as const) {
      const { results } = await check((ROWS[title] ?? []).map((target) => ({ harm, target })))
      t.deepEqual(
        Object.keys(CAPABILITY_TITLES).map((name) => (results[name] ? 'works' : 'fails')) as string[],
        cells,
        `${harm} ${title}`,
      )
    }
  }
})
