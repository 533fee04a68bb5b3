import { type ChildProcess, fork } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { system } from '@hsmlab/adapter-node/system'
import type { ProductStatus, WorkDone } from '@hsmlab/protocol/local'
import { hsmClient, HsmError } from './hsm-client.ts'
import type { Answer, ClusterFacts, Question } from './messages.ts'
import type { ChaosResult, Login, StartOptions, TestCluster } from './test-cluster.ts'

const CHILD = fileURLToPath(new URL('../bundle/cluster-process.js', import.meta.url))
const TIMEOUT_MILLIS = 60_000
const STOP_MILLIS_MAX = 20_000

const PASSWORD = 'password1'
const ADMIN = { username: 'admin', password: PASSWORD } as const
const CRYPTO_USER = { username: 'user1', password: PASSWORD } as const

type Waiting = Readonly<{ resolve: (result: unknown) => void; reject: (why: Error) => void }>

/** Resolves when the cluster is ready. */
const untilReady = (child: ChildProcess, timeoutMillis: number): Promise<ClusterFacts> =>
  new Promise((resolve, reject) => {
    const fail = (why: string): void => {
      clearTimeout(late)
      child.off('exit', onExit)
      const end = (): void => reject(new Error(`the cluster does not start: ${why}`))
      if (child.exitCode !== null || child.signalCode !== null) return end()
      child.once('exit', end)
      child.kill('SIGKILL')
    }
    const late = setTimeout(() => fail(`it is not ready after ${timeoutMillis} ms`), timeoutMillis)
    const onExit = (status: number | null, signal: string | null): void =>
      fail(`its process ended with ${signal ?? status}`)
    child.once('exit', onExit)
    child.once('message', (answer: Answer) => {
      clearTimeout(late)
      child.off('exit', onExit)
      if (answer.type === 'ready') resolve(answer.facts)
      else fail(answer.type === 'failed' ? answer.why : answer.type)
    })
  })

/** Calls into the cluster's process. The tests' process stays alive only while a call is open. */
const callsTo = (child: ChildProcess) => {
  const waiting = new Map<number, Waiting>()
  let nextId = 1
  const rest = (): void => {
    if (waiting.size === 0) child.channel?.unref()
  }
  child.on('message', (answer: Answer) => {
    if (answer.type !== 'result' && answer.type !== 'refused') return
    const caller = waiting.get(answer.id)
    waiting.delete(answer.id)
    rest()
    if (answer.type === 'result') caller?.resolve(answer.result)
    else caller?.reject(new HsmError(answer.failure.code, answer.failure.message))
  })
  child.once('exit', () => {
    for (const { reject } of waiting.values()) reject(new Error('the cluster has ended'))
    waiting.clear()
  })
  rest()
  return (target: 'operator' | number, method: string, args: ReadonlyArray<unknown>): Promise<unknown> =>
    new Promise((resolve, reject) => {
      if (!child.connected) return reject(new Error('the cluster has ended'))
      const id = nextId++
      waiting.set(id, { resolve, reject })
      child.channel?.ref()
      child.send({ type: 'call', id, target, method, args } satisfies Question)
    })
}

const stopper = (child: ChildProcess) => {
  let stopping: Promise<unknown> | undefined
  return async (): Promise<void> => {
    if (child.exitCode !== null || child.signalCode !== null) return
    child.ref()
    stopping ??= once(child, 'exit')
    const late = setTimeout(() => child.kill('SIGKILL'), STOP_MILLIS_MAX)
    if (child.connected) child.send({ type: 'stop' } satisfies Question)
    await stopping
    clearTimeout(late)
  }
}

/**
 * Starts a cluster that is ready to sign, on free ports and in a temporary folder. It runs in its own process, so that
 * a PKCS#11 module may block this one. It ends with `stop` or with this process. Rejects with the
 * reason if an option is unknown or invalid, or if the start fails.
 */
export const startCluster = async ({
  patience: timeoutMillis = TIMEOUT_MILLIS,
  ...options
}: StartOptions = {}): Promise<TestCluster> => {
  const folder = join(tmpdir(), `hsmlab-testing-${randomUUID()}`)
  const child = fork(CHILD, [folder, JSON.stringify(options)], {
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    execArgv: [],
    ...system.processes.survivor,
  })
  // The cluster removes its folder itself, unless it is killed.
  child.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  const { variables, ...facts } = await untilReady(child, timeoutMillis)
  child.unref()
  const call = callsTo(child)
  const operator = <A>(method: string, params: object): Promise<A> => call('operator', method, [params]) as Promise<A>
  return {
    ...facts,
    pin: `${CRYPTO_USER.username}:${CRYPTO_USER.password}`,
    admin: ADMIN,
    cryptoUser: CRYPTO_USER,
    // An inherited HSMLAB_URL would lead `hsmlab` to another product.
    environment: { ...process.env, ...(process.env['HSMLAB_URL'] && { HSMLAB_URL: '' }), ...variables },
    login: async ({ role, username, password }: Login = { role: 'crypto-user', ...CRYPTO_USER }) => {
      const target = (await call('operator', 'openClient', [])) as number
      const client = hsmClient((method, args) => call(target, method, args))
      await client.login(role, username, new TextEncoder().encode(password))
      return client
    },
    inject: (fault, { forMillis } = {}) =>
      operator<ChaosResult>('chaosInject', forMillis === undefined ? { fault } : { fault, forMillis }),
    heal: async () => void (await operator('chaosHeal', {})),
    forwardClock: async (millis) => {
      const work = await operator<ReadonlyArray<WorkDone>>('clockForward', { millis })
      return work.map(({ atMicros, text }) => ({ at: new Date(atMicros / 1000), text }))
    },
    status: () => operator<ProductStatus>('status', {}),
    stop: stopper(child),
  }
}
