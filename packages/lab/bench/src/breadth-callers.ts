import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { parseJson } from '@hsmlab/base'
import { READY_MADE } from '@hsmlab/instance/facts'
import { jceProvider } from '@hsmlab/jce-provider'
import { CKR, nameOf } from '@hsmlab/pkcs11'
import { p11KitModule, pkcs11Module } from '@hsmlab/pkcs11-module'
import type { BreadthOperation, CallerName } from './breadth-cases.ts'
import { compile, findSource, type LoadGenerator, type Target, targetVariables } from './load.ts'
import { findClientUrl } from './measure-client.ts'
import { BenchFailure, type LineProgram, startLineProgram } from './run-tool.ts'
import type { BenchInstance, SoftHsm } from './targets.ts'

/** Repeats an operation for `millis`, and at least once. Returns the mean time of a call in microseconds, or why it failed. */
export type Caller = (operation: BreadthOperation, size: number, millis: number) => Promise<E.Either<string, number>>

export type Callers = Readonly<Record<CallerName, Caller>>

/** Includes the start of the program, and the generation of a key. */
const ANSWER_SLACK_MILLIS = 60_000

/** A number is a return value of PKCS#11. */
const Answer = t.union([t.type({ micros: t.number }), t.type({ error: t.union([t.string, t.number]) })])

const unavailable =
  (why: string): Caller =>
  async () =>
    E.left(why)

const catchFailure =
  (caller: Caller): Caller =>
  (...args) =>
    caller(...args).catch((error: unknown) => {
      if (error instanceof BenchFailure) return E.left(error.message.replaceAll(/\s+/g, ' '))
      throw error
    })

/** Each load generator answers the line `OPERATION SIZE MILLIS` with an `Answer`. */
export const callerOf = ({ ask }: LineProgram): Caller =>
  catchFailure(async (operation, size, millis) => {
    const line = await ask(`${operation} ${size} ${millis}`, millis + ANSWER_SLACK_MILLIS)
    const answer = parseJson(line)
    if (!Answer.is(answer)) return E.left(`the load generator printed ${line}`)
    if ('error' in answer) return E.left(typeof answer.error === 'number' ? nameOf(CKR, answer.error) : answer.error)
    return answer.micros > 0 ? E.right(answer.micros) : E.left(`the load generator printed ${line}`)
  })

/** Returns a wrapper for the callers of one token. It creates the keys of a listing before the first call that lists them. */
const fillOnDemand = (load: LoadGenerator, token: Target): ((caller: Caller) => Caller) => {
  let count = 0
  return (caller) =>
    catchFailure(async (operation, size, millis) => {
      if (operation === 'list' && size > count) {
        await load.fill(token, size - count)
        count = size
      }
      return caller(operation, size, millis)
    })
}

/** Each program runs for the whole section, because a new one would lose its keys and its optimized code. */
export const startCallers = async (
  load: LoadGenerator,
  folder: string,
  instance: BenchInstance,
  softHsm: SoftHsm | undefined,
): Promise<Callers & Readonly<{ stop: () => Promise<unknown> }>> => {
  const [program, jar] = [await compile('p11-breadth', folder), jceProvider()]
  const { username, password } = READY_MADE.cryptoUser
  // The user's own settings must not send a client to another instance.
  const env = { HSMLAB_DATA: instance.data, CLOUDHSM_CONFIG_FILENAME: undefined }
  const programs: LineProgram[] = []
  const start = (name: string, file: string, args: ReadonlyArray<string>, target: Target, more = {}): Caller => {
    const variables = { ...env, ...targetVariables(target), ...more }
    // A program starts at its first call, because SoftHSM2 fails if two programs log in at once.
    let caller: Caller | undefined
    return (...call) => {
      if (caller !== undefined) return caller(...call)
      const started = startLineProgram(name, file, args, variables)
      programs.push(started)
      return (caller = callerOf(started))(...call)
    }
  }
  const throughModule = (module: string | undefined, target: Target, dialect: 'cloudhsm' | 'standard'): Caller =>
    module === undefined
      ? unavailable('this machine lacks the PKCS#11 module')
      : start('p11-breadth', program, [module, target.pin, dialect], target)
  const inNode = (...args: ReadonlyArray<string>): Caller =>
    start('node', process.execPath, [findSource('breadth.mjs'), ...args], instance)
  const java =
    jar === undefined
      ? unavailable('hsmlab was built without a JDK')
      : start('java', 'java', ['-cp', jar, findSource('Breadth.java')], instance, {
          HSM_USER: username,
          HSM_PASSWORD: password,
        })
  const noSoftHsm = unavailable('SoftHSM2 or p11-kit is not installed')
  const onSoftHsm = softHsm && fillOnDemand(load, softHsm)
  const onInstance = fillOnDemand(load, instance)
  return {
    ownModule: onInstance(throughModule(pkcs11Module(), instance, 'cloudhsm')),
    p11Kit: onInstance(throughModule(p11KitModule(), instance, 'cloudhsm')),
    java,
    nodeClient: onInstance(inNode(findClientUrl(), JSON.stringify({ socket: instance.socket, username, password }))),
    softHsm: (softHsm && onSoftHsm?.(throughModule(p11KitModule(), softHsm, 'standard'))) ?? noSoftHsm,
    softHsmInProcess:
      (softHsm && onSoftHsm?.(throughModule(softHsm.inProcess.module, softHsm.inProcess, 'standard'))) ?? noSoftHsm,
    nodeCrypto: inNode(),
    doFinal: (_stream, size, millis) => java('aes-cbc', size, millis),
    stop: () => Promise.all(programs.map(({ stop }) => stop())),
  }
}
