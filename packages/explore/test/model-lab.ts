import { setImmediate as nextTurn } from 'node:timers/promises'
import type { ProgramCall } from '@hsmlab/protocol/local'
import { OK, type Result, type Subject } from '@hsmlab/scenario/engine'
import { type FollowedRun, followRun } from '../src/host/suite.ts'
import { type Report, reportOf, type ReportOptions } from '../src/report/report.ts'
import { search, type SearchOptions } from '../src/search/search.ts'
import { measureBaseline } from '../src/trial/baseline.ts'
import type { Lab, RunningCommand } from '../src/trial/lab.ts'
import { planRunner } from '../src/trial/plan-runner.ts'
import { ModelStore } from './model-store.ts'

/** A store, its faults, and virtual time. */
export type World = Pick<ModelStore, 'objects' | 'keys'> &
  Readonly<{
    /** Rejects with an injected error, also after `timeout` milliseconds. `role`: the value of `fresh` when the role was assumed. */
    call: <A>(name: string, effect: () => A, timeout?: number, role?: number) => Promise<A>
    now: () => number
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
  lose?: string
  seen: number
}

const NEVER = new Promise<never>(() => undefined)

class ModelLab implements Lab {
  private readonly model: Model
  private readonly timers: Array<{ at: number; fire: () => void }> = []
  private time = 0
  private counter = 0
  private store = new ModelStore({})
  private followed!: FollowedRun
  private sessions = 0
  private expiredUpTo = 0
  selectedTest: string | undefined
  private rules: Rule[] = []
  private calls: ProgramCall[] = []
  private isStale = false
  private healed = { resolve: (): void => undefined, promise: Promise.resolve() }
  private handler: (() => Promise<unknown>) | undefined

  constructor(model: Model) {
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

  private async call<A>(
    name: string,
    effect: () => A,
    isAlive: () => boolean,
    timeout?: number,
    role?: number,
  ): Promise<A> {
    if (!isAlive()) return NEVER
    const [calls, nth] = [this.calls, this.calls.filter((call) => call.name === name).length + 1]
    const [rule] = this.rules.filter((each) => {
      if (each.action !== name && each.action !== name.replace(/:.*/, ':*')) return false
      each.seen += 1
      return each.seen >= each.nth && each.seen < each.nth + (each.times ?? 1)
    })
    const call = {
      api: 'aws',
      name,
      nth,
      atMicros: 1000 * this.time,
      ...(rule && { struck: true }),
      ...(role !== undefined && { hasSession: true }),
    } as const
    const index = calls.push(call) - 1
    if (rule?.lose !== undefined) this.expiredUpTo = this.counter
    let value = rule?.after ? effect() : undefined
    if (rule?.hang) {
      calls[index] = { ...call, held: true }
      const expired = timeout === undefined ? NEVER : this.pause(timeout)
      await Promise.race([this.healed.promise, expired])
    }
    if (rule?.error === undefined && rule?.after === undefined && isAlive()) value = effect()
    await this.pause(1)
    if (!isAlive()) return NEVER
    const error =
      this.isStale && name === 'kms:DescribeKey'
        ? 'NotFound'
        : (role ?? Infinity) <= this.expiredUpTo
          ? 'ExpiredToken'
          : rule?.error
    this.isStale = rule?.stale !== undefined || (this.isStale && error !== 'NotFound')
    calls[index] = { ...call, ...(rule?.hang && { held: true }), result: error ?? 'OK', micros: 1000 }
    if (error !== undefined) throw new Error(error)
    return value as A
  }

  private world(isAlive: () => boolean): World {
    return {
      objects: {
        has: (name) => this.store.objects.has(name),
        get: (name) => this.store.objects.get(name),
        set: (name, content) => this.store.objects.set(name, content),
        delete: (name) => this.store.objects.delete(name),
      },
      keys: this.store.keys,
      call: (name, effect, timeout, role) => this.call(name, effect, isAlive, timeout, role),
      now: this.now,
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
      sleep: (millis) => this.pause(millis),
      fresh: () => (this.counter += 1),
    }
  }

  private start(work: (isAlive: () => boolean) => Promise<unknown>): RunningCommand {
    let [isAlive, end] = [true, (_result: Result): void => undefined]
    const ended = new Promise<Result>((resolve) => (end = resolve))
    work(() => isAlive).then(
      (code) => end({ code: typeof code === 'string' ? code : OK }),
      (error: Error) => end({ code: 'exit 1', why: error.message }),
    )
    const kill = async () => {
      isAlive = false
      end({ code: 'SIGKILL' })
    }
    return { ended, kill, stop: kill }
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
    this.rules = faults.map(({ members }) => ({ ...members, seen: 0 }) as Rule)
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
  startCopy = async () => this.start(async (isAlive) => this.model.command?.(this.world(isAlive)))
  startProgram = async () =>
    this.start(async (isAlive) => {
      const { command, server } = this.model
      this.handler = undefined
      if (server === undefined) return command?.(this.world(isAlive))
      this.handler = await server(this.world(isAlive))
      return NEVER
    })
  whyNotReady = async () => (this.handler === undefined ? 'nothing listens' : undefined)
  startRequest = () => this.start(async () => void (await this.handler?.()))
  check = async () => this.model.check && { code: this.model.check(this.world(() => true)) ? OK : 'exit 1' }
  output = () => []
  now = () => this.time
  pause = (millis: number) => new Promise<void>((fire) => this.timers.push({ at: this.time + millis, fire }))
}

type Options = Partial<Pick<SearchOptions, 'selection' | 'hasTime'> & Pick<ReportOptions, 'failOn' | 'acceptances'>>

/** Runs the whole search against a model. `virtualMillis`: how long it would have taken with one job. */
export const exploreModel = (model: Model, options: Options = {}): Promise<Report & { virtualMillis: number }> => {
  const lab = new ModelLab(model)
  const subject = { command: 'model', ...(model.server && { request: { url: 'http://model' } }) }
  const { signal } = new AbortController()
  const { selection = { only: [], skip: [] }, hasTime = () => true, failOn = 5, acceptances = [] } = options
  const run = async () => {
    const baseline = await measureBaseline(lab, subject, signal)
    const runner = planRunner(subject, baseline, signal)
    const labOf = ({ test }: Subject) => Object.assign(lab, { selectedTest: test })
    const skip = [...selection.skip, ...(baseline.twice === undefined ? ['crash', 'race'] : [])]
    const settings = {
      calls: baseline.calls,
      outages: [],
      selection: { ...selection, skip },
      seed: 1,
      jobs: 1,
      hasTime,
    }
    const result = await search({
      ...settings,
      run: (plan) => runner.run(labOf, plan, signal),
      onProgress: () => undefined,
    })
    const facts = { command: '', seed: 1, isInterrupted: false, runs: 0, millis: 0, page: '', warnings: [] }
    const report = reportOf(
      { ...facts, failOn, acceptances, isParallel: false, leftOut: runner.leftOut, scenarioPath: ({ id }) => id },
      baseline,
      result,
    )
    return { ...report, virtualMillis: lab.now() }
  }
  return lab.drive(run())
}
