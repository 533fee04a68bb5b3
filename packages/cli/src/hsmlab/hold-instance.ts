import { isatty } from 'node:tty'
import * as E from 'fp-ts/lib/Either.js'
import { type Loan, OF_ANOTHER_INSTANCE } from '@hsmlab/instance'
import type { Problem } from '@hsmlab/protocol/local'
import { EXIT, type ExitCode } from './outcome.ts'
import type { Context } from './program/context.ts'
import { againstAwsSettings, onlyServices } from './service-endpoints.ts'

const STOPPED_EARLY: Problem = {
  code: 'InstanceEnded',
  message: 'The temporary instance stopped before standard input closed.',
}

/** Implements `hsmlab temporary`: prints the variables of an instance, and returns the instance when standard input closes. */
export const holdInstance = async (
  { variables, ended, end }: Loan,
  services: ReadonlyArray<string> | undefined,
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
  const stale = [...OF_ANOTHER_INSTANCE].filter((name) => io.environment[name]).map((name) => ({ name, value: '' }))
  const own = onlyServices(variables, services, io.environment, warn)
  const all = [...stale, ...own, ...againstAwsSettings(own, io.environment)]
  print(`${JSON.stringify(Object.fromEntries(all.map(({ name, value }) => [name, value])))}\n`)
  const isReleased = await Promise.race([released, ended])
  input.destroy()
  await end()
  return isReleased === true ? E.right(EXIT.done) : E.left(STOPPED_EARLY)
}
