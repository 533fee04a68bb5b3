import { readFile } from 'node:fs/promises'
import type { CliLogin, Home } from '../../support/instance.ts'
import type { CommandResult } from '../../support/run.ts'
import { fact, type Facts } from './facts.ts'
import { jsonShape } from './json-shape.ts'

/** Runs commands, and collects their exit codes and the shapes of their output. A `remark` tells two runs of one command apart. */
export interface Observer {
  readonly add: (facts: Facts) => void
  /** Records the exit code and the JSON of a command that the caller has run. */
  readonly note: (subject: string, result: CommandResult) => string
  /** Runs `hsmlab LINE --json`, and resolves to its output. */
  readonly json: (line: string, remark?: string) => Promise<string>
  /** Runs `hsmlab LINE`, and records only its exit code. */
  readonly text: (line: string, remark?: string) => Promise<string>
  readonly cloudhsmCli: (as: CliLogin, line: string, remark?: string) => Promise<void>
  /** Records the shape of a JSON file in the home. */
  readonly file: (name: string) => Promise<void>
  readonly facts: () => Facts
}

/** A missing file has no facts, so the test names the lines that it breaks. */
const missing = (error: NodeJS.ErrnoException): string => {
  if (error.code === 'ENOENT') return ''
  throw error
}

export const observerOf = (home: Home): Observer => {
  const facts: string[] = []
  const add = (more: Facts): void => more.forEach((line) => facts.push(line))
  const subjectOf = (command: string, remark?: string): string => (remark ? `${command} (${remark})` : command)
  const noteExit = (subject: string, { status, stdout }: CommandResult): string => {
    add([fact('exit', subject, String(status))])
    return stdout.toString()
  }
  const note: Observer['note'] = (subject, result) => {
    add(jsonShape(subject, result.stdout.toString()))
    return noteExit(subject, result)
  }
  return {
    add,
    note,
    json: async (line, remark) => {
      const args = line.split(' ')
      const end = args.includes('--') ? args.indexOf('--') : args.length
      return note(subjectOf(`hsmlab ${line}`, remark), await home.hsmlab(...args.toSpliced(end, 0, '--json')))
    },
    text: async (line, remark) => noteExit(subjectOf(`hsmlab ${line}`, remark), await home.hsmlab(...line.split(' '))),
    cloudhsmCli: async (as, line, remark) => {
      const subject = subjectOf(`cloudhsm-cli ${line.split(' --')[0]}`, remark)
      note(subject, await home.cloudhsmCli(as, ...line.split(' ')))
    },
    file: async (name) => add(jsonShape(`file ${name}`, await readFile(home.file(name), 'utf8').catch(missing))),
    facts: () => facts,
  }
}
