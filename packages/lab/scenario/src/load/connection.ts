import type { Problem } from '@hsmlab/operator-api'
import type { CkrName } from '@hsmlab/pkcs11'
import { connectProgram } from '../program/connect-program.ts'
import { CallFailed, type Program } from '../program/program.ts'
import { NO_CONNECTION, OK } from './samples.ts'
import type { LoadTarget } from './target.ts'

/** A client could not prepare its AWS resources. */
export class AwsFailed extends Error {
  readonly code: string
  constructor({ code, message }: Problem) {
    super(message)
    this.code = code
  }
}

/** Extracts the return code from an error that a call threw. */
export const codeOfError = (error: unknown): string =>
  error instanceof CallFailed || error instanceof AwsFailed ? error.code : NO_CONNECTION

/** One program, shared by its threads. It connects and logs in again after its connection was lost. */
export type Connection = Readonly<{
  program: () => Promise<Program>
  close: () => void
}>

type Target = Pick<LoadTarget, 'pkcs11Socket' | 'pin' | 'guardLogin'>

/** Logs in as the crypto user. Rejects with `CallFailed`. */
export const logIn = async (program: Program, session: number, { pin, guardLogin }: Target): Promise<void> => {
  const code = await guardLogin(pin.slice(0, pin.indexOf(':')), () =>
    program.login(session, pin).then(() => OK, codeOfError),
  )
  if (code !== OK) throw new CallFailed('C_Login', code as CkrName)
}

/** Logs in after a lost session or login, unless another thread of the program has done so. */
export const logInAgain = (program: Program, session: number, target: Target): Promise<void> =>
  logIn(program, session, target).catch((error: unknown) => {
    if (codeOfError(error) !== 'CKR_USER_ALREADY_LOGGED_IN') throw error
  })

const open = async (target: Target): Promise<Program> => {
  const program = await connectProgram(target.pkcs11Socket)
  try {
    // This session stays open to keep the login, which is valid for all sessions of the program.
    await logIn(program, await program.openSession(), target)
    return program
  } catch (error) {
    program.close()
    throw error
  }
}

/** Returns the program if it is still connected, and otherwise connects again. Earlier callers have already received the error. */
const reopen = async (before: Promise<Program> | undefined, target: Target): Promise<Program> => {
  const program = await before?.catch(() => undefined)
  return program === undefined || program.isClosed() ? open(target) : program
}

export const connection = (target: Target): Connection => {
  let current: Promise<Program> | undefined
  return {
    // Each call waits for the previous one, so that all threads share one new program.
    program: () => (current = reopen(current, target)),
    close: () => {
      void current?.then(
        (program) => program.close(),
        () => undefined,
      )
      current = undefined
    },
  }
}
