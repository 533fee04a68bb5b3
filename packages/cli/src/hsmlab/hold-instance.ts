import { isatty } from 'node:tty'
import * as E from 'fp-ts/lib/Either.js'
import { byName, kitVariables, type Loan, type Routing } from '@hsmlab/instance'
import type { Problem } from '@hsmlab/operator-api'
import { EXIT, type ExitCode } from './outcome.ts'
import type { Context } from './program/context.ts'

const STOPPED_EARLY: Problem = {
  code: 'InstanceEnded',
  message: 'The temporary instance stopped before standard input closed.',
}

/** Implements `hsmlab temporary`: prints the variables of an instance, and returns the instance when standard input closes. */
export const holdInstance = async (
  loan: Loan,
  services: Routing['services'],
  { io, print, warn }: Pick<Context, 'io' | 'print' | 'warn'>,
): Promise<E.Either<Problem, ExitCode>> => {
  const input = io.input()
  const released = new Promise<true>((resolve) => {
    const release = (): void => resolve(true)
    input.once('end', release).once('error', release).resume()
    process.on('SIGTERM', release).on('SIGHUP', release)
    // Ctrl-C also reaches the suite that started this command, and its clean-up still needs the instance.
    process.on('SIGINT', () => isatty(0) && release())
  })
  const kit = await kitVariables(loan, io.environment, warn, services)
  if (E.isRight(kit)) print(`${JSON.stringify(byName(kit.right.variables))}\n`)
  const isReleased = E.isRight(kit) && (await Promise.race([released, loan.ended]))
  input.destroy()
  await loan.end()
  if (E.isLeft(kit)) return kit
  const crash = await loan.ended
  return isReleased === true && crash === undefined ? E.right(EXIT.done) : E.left(crash ?? STOPPED_EARLY)
}
