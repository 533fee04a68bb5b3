import * as E from 'fp-ts/lib/Either.js'
import { type ControlClient, type Environment, withControl } from '@hsmlab/adapter-node/local'
import { type Resource, resourcesOf } from '@hsmlab/inspect'
import { type Host, lendInTurn, type PrivateOptions } from '@hsmlab/product'
import { READY_MADE } from '@hsmlab/product/facts'
import { type Problem, readFault, wholeRecording } from '@hsmlab/protocol/local'
import { commands, type Commands } from '../command/commands.ts'
import { plainLine } from '../command/output.ts'
import { freePort, whyNotReady } from '../command/readiness.ts'
import type { Subject } from '../file/explore-step.ts'
import { type Command, type Ready, withPort } from '../file/own-programs.ts'
import { request } from '../load/request.ts'
import { NO_ANSWER, OK, type Result } from '../load/samples.ts'
import { usageOf } from '../profile/usage.ts'
import { warningsOf } from '../profile/warnings.ts'
import { pause, poll } from '../run/clock.ts'
import type { AsyncResult } from '../run/product.ts'
import { secretsIn } from '../run/run-scenario.ts'
import { type Lab, LabFailure, type Running } from './lab.ts'

/** What all runs of a search start from. */
export type Prepared = Readonly<{
  subject: Subject
  /** The options of the instance, including the saved state. */
  instance: PrivateOptions
  /** Variables for the user's commands, besides those of `hsmlab env`. */
  variables: Readonly<Record<string, string>>
  /** The content of `subject.input`. */
  input: Uint8Array | undefined
}>

/** Runs the program with the terminal attached. `around` wraps each start, for example to print the process id. */
export type Foreground = Readonly<{
  command: Command
  /** Replaces the input of the clean runs. `undefined`: the command inherits our standard input. */
  input: Uint8Array | undefined
  around: (running: Running, pid: number | undefined) => Running
}>

/** An HSM that was killed needs a moment to start again before its log can be read. */
const RESTART_MILLIS_MAX = 10_000
/** The search stops a request itself, so this limit only keeps the timer in range. */
const REQUEST_MILLIS_MAX = 86_400_000
const PROBE_MILLIS = 10_000
const OUTPUT_LINES_MAX = 60

/** Creates the same command runner that scenarios use, with secrets masked in the output. */
export const commandsOn = (variables: Environment, signal: AbortSignal): Commands => {
  const secrets = [READY_MADE.admin.password, READY_MADE.cryptoUser.password, ...secretsIn(variables)]
  return commands({ variables, signal, now: () => performance.now(), secrets: () => secrets })
}

/** Words the error so that it cannot be mistaken for a finding about the user's program. */
const required = async <A>(step: string, result: AsyncResult<A>): Promise<A> => {
  const settled = await result
  if (E.isRight(settled)) return settled.right
  const { code, message } = settled.left
  throw new LabFailure({ code, message: `hsmlab could not ${step}. This is not a failure of your program. ${message}` })
}

const readResources = async (dataDirectory: string, signal: AbortSignal): AsyncResult<ReadonlyArray<Resource>> => {
  const read = await poll(RESTART_MILLIS_MAX, signal, async () => {
    const resources = await resourcesOf(dataDirectory)
    return E.isRight(resources) ? resources : undefined
  })
  return read ?? resourcesOf(dataDirectory)
}

const startUrlRequest = (asked: Parameters<typeof request>[0], masked: Commands['masked']): Running => {
  const cancel = new AbortController()
  const ended = request(asked, cancel.signal).then(({ code, why }): Result => ({
    code,
    ...(why !== undefined && { why: plainLine(masked(why)) }),
  }))
  const stop = async (): Promise<void> => {
    cancel.abort()
    await ended
  }
  return { ended, stop, kill: stop }
}

/** Stops a command when its time is over. */
const limited = (running: Running, millis: number | undefined): Running => {
  if (millis === undefined) return running
  let isLate = false
  const timer = setTimeout(() => {
    isLate = true
    void running.kill()
  }, millis)
  const ended = running.ended.then((result): Result => {
    clearTimeout(timer)
    return isLate ? { code: NO_ANSWER } : result
  })
  return { ...running, ended }
}

/** Without conditions, a server is ready when the port of the request's URL is open. `undefined`: the request is a command. */
const readyOf = (
  { ready: given = {}, request: asked }: Subject,
  port: number,
  isForeground: boolean,
): Ready | undefined => {
  // Output in the foreground cannot be read.
  const { output: _output, ...others } = given
  const ready: Ready = isForeground ? others : given
  if ((ready.url ?? ready.port ?? ready.output) !== undefined) return ready
  if (asked?.url === undefined) return undefined
  const url = new URL(withPort(asked.url, port))
  return { port: Number(url.port) || (url.protocol === 'https:' ? 443 : 80) }
}

const WAS_RESET =
  'The program resets hsmlab, as a test suite does. The search compares only the state after the last reset, so it does not see data that earlier tests lose.'

/** The start of the services, in microseconds. A reset changes it. */
const startOf = async (dataDirectory: string): Promise<number | undefined> => {
  const status = await withControl(dataDirectory, ({ call }) => call('status', {}))
  return E.isLeft(status) ? undefined : status.right.startedAtMicros
}

/** A failed profile is only a warning, so that it cannot change the result of the search. */
const startProfile = async (dataDirectory: string): ReturnType<Lab['profile']> => {
  const started = await withControl(dataDirectory, ({ call }) => call('startProfile', {}))
  const startBefore = await startOf(dataDirectory)
  return async () => {
    const ended = E.isLeft(started) ? started : await withControl(dataDirectory, ({ call }) => call('endProfile', {}))
    if (E.isLeft(ended)) return [`The clean run could not be profiled. ${ended.left.message}`]
    const warnings = warningsOf(usageOf(ended.right.services)).map(
      ({ rule, evidence, advice }) => `${plainLine(evidence)} ${advice} (${rule})`,
    )
    return (await startOf(dataDirectory)) === startBefore ? warnings : [WAS_RESET, ...warnings]
  }
}

/** Implements `Lab` with a host of private instances and real processes. */
export const hostLab = (host: Host, prepared: Prepared, signal: AbortSignal, foreground?: Foreground): Lab => {
  const { subject } = prepared
  const { input } = foreground ?? prepared
  let runner = commandsOn({}, signal)
  const lender = lendInTurn(host, prepared.instance)
  let [port, hasPrinted] = [0, false]
  const control = <A>(step: string, use: (client: ControlClient) => Promise<E.Either<Problem, A>>): Promise<A> =>
    required(step, withControl(host.dataDirectory, use))

  const startRequest = (millis = subject.request?.timeout): Running => {
    const { command, url = '', ...rest } = subject.request ?? {}
    if (command !== undefined)
      return limited(
        runner.start('request', command, () => undefined),
        millis,
      )
    return startUrlRequest({ ...rest, url: withPort(url, port), timeout: millis ?? REQUEST_MILLIS_MAX }, runner.masked)
  }

  return {
    reset: async () => {
      const variables = await required('start an instance', host.startOver(prepared.instance))
      const lending = await required('lend its instance', host.lend(lender.lend))
      runner = commandsOn({ ...variables, ...lending, ...prepared.variables }, signal)
    },
    inject: (faults) =>
      control('inject a fault', async (client): AsyncResult<undefined> => {
        for (const { members, ...duration } of faults) {
          const fault = readFault(members)
          if (E.isLeft(fault)) return E.left({ code: 'InvalidArgument', message: fault.left })
          const injected = await client.call('chaosInject', { fault: fault.right, ...duration, by: 'search' })
          if (E.isLeft(injected)) return injected
        }
        const started = await client.call('startRecording', {})
        return E.isLeft(started) ? started : E.right(undefined)
      }),
    heal: async () => void (await control('heal its faults', (client) => client.call('chaosHeal', { by: 'search' }))),
    recording: () =>
      control('read the recorded calls', (client) => wholeRecording((page) => client.call('recordedCalls', page))),
    profile: () => startProfile(host.dataDirectory),
    resources: () => required('read its event logs', readResources(host.dataDirectory, signal)),
    startProgram: async () => {
      if (subject.request !== undefined) runner.set('PORT', String((port = await freePort())))
      hasPrinted = false
      lender.keepState()
      const see = (line: string): void => void (hasPrinted ||= line.includes(subject.ready?.output ?? ''))
      const options = { input, isForeground: foreground !== undefined }
      const started = runner.start('program', foreground?.command ?? subject.command, see, options)
      return foreground?.around(started, started.pid) ?? started
    },
    whyNotReady: async (cancelled) => {
      const ready = readyOf(subject, port, foreground !== undefined)
      if (ready !== undefined) return whyNotReady(ready, { port, hasPrinted }, cancelled)
      const probe = startRequest(PROBE_MILLIS)
      const kill = (): void => void probe.kill()
      cancelled.addEventListener('abort', kill)
      const { code, why } = await probe.ended
      cancelled.removeEventListener('abort', kill)
      return code === OK ? undefined : `the request fails (${code})${why === undefined ? '' : `: ${why}`}`
    },
    startRequest: () => startRequest(),
    check: async (millis) => {
      lender.keepState()
      return subject.check === undefined ? undefined : runner.run('check', subject.check, millis)
    },
    output: () => {
      const lines = runner.output().lines.map(({ text }) => text)
      const half = OUTPUT_LINES_MAX / 2
      return lines.length > OUTPUT_LINES_MAX ? [...lines.slice(0, half), '…', ...lines.slice(-half)] : lines
    },
    now: () => performance.now(),
    pause,
  }
}
