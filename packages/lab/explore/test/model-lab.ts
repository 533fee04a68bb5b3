import { setImmediate as nextTurn } from 'node:timers/promises'
import { fingerprintOf, type ProgramCall, SHORT_SESSION_MILLIS } from '@hsmlab/operator-api'
import { type ExitEvidence, OK, type Result, type Subject } from '@hsmlab/scenario/engine'
import { type FollowedRun, followRun } from '../src/host/suite.ts'
import { apiOf } from '../src/plan/failure-modes.ts'
import { type Report, reportOf, type ReportOptions } from '../src/report/report.ts'
import { search, type SearchOptions } from '../src/search/search.ts'
import { measureBaseline } from '../src/trial/baseline.ts'
import type { Lab, RunningCommand } from '../src/trial/lab.ts'
import { planRunner } from '../src/trial/plan-runner.ts'
import { ModelStore } from './model-store.ts'

/** A store, its faults, and virtual time. */
export type World = Pick<ModelStore, 'objects' | 'keys'> &
  Readonly<{
    /**
     * Rejects with an injected error, also after `timeout` milliseconds. The name may be followed by an object's name or a ciphertext.
     * `role`: the result of `newSession`. If `effect` returns an error, the call fails with its message.
     */
    call: <A>(name: string, effect: () => A, timeout?: number, role?: number) => Promise<A>
    now: () => number
    /** Ends the process with a result code. */
    exit: (code: string, evidence?: ExitEvidence) => void
    /** Returns the time at which a new session of a role expires. */
    newSession: () => number
    /** Returns the function that closes the session. */
    openSession: () => () => void
    reset: () => Promise<void>
    beginTest: (name: string) => Promise<void>
    selectedTest: string | undefined
    sleep: (millis: number) => Promise<void>
    /** Differs at each call. */
    fresh: () => number
  }>

/** A command resolves to its result code. A server resolves to the handler of its requests. A rejection is exit code 1. */
export type Model = Readonly<{
  objects: Readonly<Record<string, string>>
  keys?: ModelStore['keys']
  command?: (world: World) => Promise<string | void>
  server?: (world: World) => Promise<() => Promise<unknown>>
  check?: (world: World) => boolean
  /** The warnings of its profile. */
  warnings?: ReadonlyArray<string>
}>

type Rule = {
  action: string
  nth: number
  times?: number
  error?: string
  after?: true
  hang?: true
  stale?: string
  fault: string
  seen: number
}

/** Milliseconds for a call, for the start of the program with this number, and for the start of a second copy. */
export type Speed = Readonly<{ call?: number; start?: (number: number) => number; copy?: number }>

type Process = { isAlive: boolean; resumed?: Promise<void>; end?: (result: Result) => void; evidence?: ExitEvidence }

const NEVER = new Promise<never>(() => undefined)

export class ModelLab implements Lab {
  private readonly model: Model
  private readonly speed: Speed
  private starts = 0
  private readonly timers: Array<{ at: number; fire: () => void }> = []
  private time = 0
  private counter = 0
  private store = new ModelStore({})
  private followed!: FollowedRun
  private sessions = 0
  private unusedSession: number | undefined
  selectedTest: string | undefined
  private rules: Rule[] = []
  private calls: ProgramCall[] = []
  private isStale = false
  private healed = { resolve: (): void => undefined, promise: Promise.resolve() }
  private handler: (() => Promise<unknown>) | undefined

  constructor(model: Model, speed: Speed) {
    this.speed = speed
    this.model = model
  }

  /** Advances virtual time whenever nothing else can run. */
  async drive<A>(work: Promise<A>): Promise<A> {
    const state = { isDone: false }
    const done = work.finally(() => (state.isDone = true))
    for (await nextTurn(); !state.isDone; await nextTurn()) {
      const next = this.timers.sort((a, b) => a.at - b.at).shift()
      this.time = next?.at ?? this.time
      next?.fire()
    }
    return done
  }

  private async call<A>(line: string, effect: () => A, process: Process, timeout?: number, role?: number): Promise<A> {
    const isAlive = () => process.isAlive
    await process.resumed
    if (!isAlive()) return NEVER
    const [name = '', argument] = line.split(/ (.*)/)
    const [calls, nth] = [this.calls, this.calls.filter((call) => call.name === name).length + 1]
    const [rule] = this.rules.filter((each) => {
      if (each.action !== name && each.action !== name.replace(/:.*/, ':*')) return false
      each.seen += 1
      return each.seen >= each.nth && each.seen < each.nth + (each.times ?? 1)
    })
    const call = {
      api: apiOf(name),
      name,
      nth,
      atMicros: 1000 * this.time,
      ...(argument !== undefined &&
        (name.startsWith('s3:') ? { object: argument } : { ciphertext: fingerprintOf(Buffer.from(argument)) ?? '' })),
      ...(rule && { struck: true }),
      ...(role !== undefined && { hasSession: true }),
    } as const
    const index = calls.push(call) - 1
    const isExpired = (role ?? Infinity) <= this.time && role !== this.unusedSession
    if (role !== undefined && role === this.unusedSession) {
      this.unusedSession = undefined
      await this.pause(SHORT_SESSION_MILLIS)
    }
    let value = rule?.after ? effect() : undefined
    if (rule?.hang) {
      calls[index] = { ...call, held: true }
      const expired = timeout === undefined ? NEVER : this.pause(timeout)
      await Promise.race([this.healed.promise, expired])
      await process.resumed
    }
    if (rule?.error === undefined && rule?.after === undefined && isAlive()) value = effect()
    await this.pause(this.speed.call ?? 1)
    if (!isAlive()) return NEVER
    const error = this.isStale && name === 'kms:DescribeKey' ? 'NotFound' : isExpired ? 'ExpiredToken' : rule?.error
    this.isStale = rule?.stale !== undefined || (this.isStale && error !== 'NotFound')
    calls[index] = {
      ...call,
      ...(rule?.hang && { held: true }),
      result: error ?? (value instanceof Error ? value.message : 'OK'),
      micros: 1000 * this.time - call.atMicros,
    }
    if (error !== undefined) throw new Error(error)
    if (value instanceof Error) throw value
    return value as A
  }

  private world(process: Process): World {
    return {
      objects: {
        has: (name) => this.store.objects.has(name),
        get: (name) => this.store.objects.get(name),
        set: (name, content) => this.store.objects.set(name, content),
        delete: (name) => this.store.objects.delete(name),
      },
      keys: this.store.keys,
      call: (name, effect, timeout, role) => this.call(name, effect, process, timeout, role),
      now: this.now,
      exit: (code, evidence = {}) => {
        process.evidence = evidence
        process.isAlive = false
        this.handler = () => Promise.reject(new Error('refused'))
        process.end?.({ code })
      },
      newSession: () => {
        const short = this.rules.find(({ fault, seen }) => fault === 'short-session' && seen === 0)
        if (short === undefined) return this.time + 3_600_000
        short.seen = 1
        return (this.unusedSession = this.time + SHORT_SESSION_MILLIS)
      },
      openSession: () => {
        this.sessions += 1
        return () => void (this.sessions -= 1)
      },
      reset: async () => {
        await this.followed.see({ type: 'before-reset' })
        this.store = new ModelStore(this.model.objects, this.model.keys)
        await this.followed.see({ type: 'after-reset' })
      },
      beginTest: (name) => this.followed.see({ type: 'test', name }),
      selectedTest: this.selectedTest,
      sleep: (millis) => this.pause(millis).then(() => (process.isAlive ? undefined : NEVER)),
      fresh: () => (this.counter += 1),
    }
  }

  private start(work: (process: Process) => Promise<unknown>, delay = 0): RunningCommand {
    const process: Process = { isAlive: true }
    let end = (_result: Result): void => undefined
    const ended = new Promise<Result>((resolve) => (end = process.end = resolve))
    const working = delay === 0 ? work(process) : this.pause(delay).then(() => work(process))
    working.then(
      (code) => end({ code: typeof code === 'string' ? code : OK }),
      (error: Error) => end({ code: 'exit 1', why: error.message }),
    )
    const kill = async () => {
      process.isAlive = false
      end({ code: 'SIGKILL' })
    }
    const suspend = async () => {
      let resume = (): void => undefined
      process.resumed = new Promise((resolve) => (resume = resolve))
      return resume
    }
    return { ended, kill, stop: kill, suspend, evidence: () => process.evidence ?? {} }
  }

  reset = async () => {
    this.store = new ModelStore(this.model.objects, this.model.keys)
    const { setFaults: inject, heal, resources } = this
    const recording = async () => ({ calls: [...this.calls], dropped: 0 })
    const instance = { inject, heal, resources, recording, healOthers: async () => undefined }
    this.followed = followRun(instance, this.store.state(), this.selectedTest)
  }
  inject: Lab['inject'] = (faults) => this.followed.inject(faults)
  private readonly setFaults: Lab['inject'] = async (faults) => {
    this.rules = faults.map(({ members }) => ({ action: members['function'], ...members, seen: 0 }) as Rule)
    this.calls = []
    let resolve = (): void => undefined
    this.healed = { promise: new Promise((done) => (resolve = done)), resolve }
  }
  heal = async () => {
    this.rules = []
    this.isStale = false
    this.healed.resolve()
  }
  profile = async () => {
    this.sessions = 0
    return async () => ({ warnings: this.model.warnings ?? [], held: { sessions: this.sessions, sessionKeys: 0 } })
  }
  recording = () => this.followed.recording()
  stretches = () => this.followed.stretches()
  isSuite = () => this.followed.isSuite()
  resources = async () => this.store.state()
  forwardClock = async () => undefined
  private readonly startDelay = () => this.speed.start?.((this.starts += 1))
  startCopy = async () =>
    this.start(async (process) => this.model.command?.(this.world(process)), this.speed.copy ?? this.startDelay())
  startProgram = async () => {
    this.handler = undefined
    return this.start(async (process) => {
      const { command, server } = this.model
      if (server === undefined) return command?.(this.world(process))
      this.handler = await server(this.world(process))
      return NEVER
    }, this.startDelay())
  }
  whyNotReady = async () => (this.handler === undefined ? 'nothing listens' : undefined)
  startRequest = () => this.start(async () => void (await this.handler?.()))
  check = async () => this.model.check && { code: this.model.check(this.world({ isAlive: true })) ? OK : 'exit 1' }
  output = () => []
  now = () => this.time
  pause = (millis: number) => new Promise<void>((fire) => this.timers.push({ at: this.time + millis, fire }))
}

type Options = Partial<
  Pick<SearchOptions, 'selection' | 'hasTime' | 'shard'> &
    Pick<ReportOptions, 'failOn' | 'acceptances'> & {
      speed: Speed
      watch: number
      stopsBeforeFullWait: boolean
      jobs: number
    }
>

/** Runs the whole search against a model. `virtualMillis`: how long it would have taken with one job. */
export const exploreModel = (model: Model, options: Options = {}): Promise<Report & { virtualMillis: number }> => {
  const lab = new ModelLab(model, options.speed ?? {})
  const subject = {
    command: 'model',
    ...(model.server && { request: { url: 'http://model' } }),
    ...(options.watch && { watch: options.watch }),
  }
  const { signal } = new AbortController()
  const { selection = { only: [], skip: [] }, hasTime = () => true, failOn = 5, acceptances = [] } = options
  const run = async () => {
    const baseline = await measureBaseline(lab, subject, signal)
    const runner = planRunner(subject, baseline, signal)
    const labOf = ({ test }: Subject) => Object.assign(lab, { selectedTest: test })
    const settings = {
      calls: baseline.calls,
      outages: [],
      selection,
      shard: options.shard,
      restriction: baseline.twice === undefined ? ('suite' as const) : undefined,
      seed: 1,
      jobs: options.jobs ?? 1,
      hasTime,
    }
    const result = await search({
      ...settings,
      run: async (plan, _job, { hasFullWait }) =>
        hasFullWait && options.stopsBeforeFullWait ? undefined : runner.run(labOf, plan, signal, hasFullWait),
      onProgress: () => undefined,
    })
    const facts = {
      command: '',
      seed: 1,
      isInterrupted: options.stopsBeforeFullWait ?? false,
      runs: 0,
      millis: 0,
      page: '',
      warnings: [],
      rulesOff: [],
      ...(options.shard && { shard: options.shard }),
    }
    const report = reportOf(
      {
        ...facts,
        failOn,
        acceptances,
        isParallel: settings.jobs > 1,
        leftOut: runner.leftOut,
        scenarioPath: ({ id }) => id,
      },
      baseline,
      result,
    )
    return { ...report, virtualMillis: lab.now() }
  }
  return lab.drive(run())
}
