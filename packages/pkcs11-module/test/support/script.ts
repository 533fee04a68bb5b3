import { once } from 'node:events'
import { createInterface } from 'node:readline'
import type { ExecutionContext } from 'ava'
import { CKR, nameOf } from '@hsmlab/pkcs11'
import { type Program, spawn } from '@hsmlab/ports/programs'
import { compile } from './native.ts'

/** A program that has loaded the module and calls it on command. */
export type ScriptedProgram = Readonly<{
  /** Returns a call's output followed by its return value, or an empty list if the program exited without a response. */
  say: (...args: ReadonlyArray<string | number>) => Promise<ReadonlyArray<string>>
  /** The return value. */
  code: (...args: ReadonlyArray<string | number>) => Promise<string>
  /** Returns the output of a call that must succeed. */
  done: (...args: ReadonlyArray<string | number>) => Promise<string>
  /** The program's standard error. It is complete after `end`. */
  told: () => string
  /** Lets the program exit and returns its exit code. */
  end: () => Promise<number | null>
}>

const codeName = (value: string | undefined): string => (value === undefined ? 'ended' : nameOf(CKR, Number(value)))

/** A command line, with the variables of its environment. */
export type Command = Readonly<{ program: Program; words: ReadonlyArray<string>; env: NodeJS.ProcessEnv; cwd?: string }>

/** `command` runs native/p11-script.c. */
export const startScripted = (t: ExecutionContext, { program, words, ...options }: Command): ScriptedProgram => {
  const child = spawn(program, words, options)
  let output = ''
  child.stderr.setEncoding('utf8').on('data', (text: string) => (output += text))
  const exited = once(child, 'close').then(([status]) => status as number | null)
  t.teardown(() => child.kill('SIGKILL'))
  const answers = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  const say: ScriptedProgram['say'] = async (...said) => {
    child.stdin.write(`${said.join(' ')}\n`)
    const { value } = await answers.next()
    return typeof value === 'string' ? value.trim().split(' ') : []
  }
  return {
    say,
    code: async (...said) => codeName((await say(...said)).at(-1)),
    done: async (...said) => {
      const answer = await say(...said)
      t.is(codeName(answer.at(-1)), 'CKR_OK', `${said.join(' ')}\n${output}`)
      return answer.slice(0, -1).join(' ')
    },
    told: () => output,
    end: () => {
      child.stdin.end()
      return exited
    },
  }
}

/** `command` is a prefix for the command line, such as valgrind. */
export const startProgram = async (
  t: ExecutionContext,
  module: string,
  env: NodeJS.ProcessEnv,
  command: readonly [] | readonly [Program, ...string[]] = [],
): Promise<ScriptedProgram> => {
  const script = await compile('p11-script')
  const [program, ...words] = command.length === 0 ? [script, module] : [...command, script, module]
  return startScripted(t, { program, words, env: { ...process.env, ...env } })
}
