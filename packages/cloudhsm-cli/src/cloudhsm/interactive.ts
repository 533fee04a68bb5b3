import * as E from 'fp-ts/lib/Either.js'
import type { TerminalInput, Terminal } from '@hsmlab/adapter-node/local'
import type { ClusterId } from '@hsmlab/domain'
import { envelope } from './envelope.ts'
import { parseArguments } from './parse/parse-arguments.ts'
import { splitLine } from './parse/split-line.ts'
import type { CliSession } from './session.ts'

const PROMPT = 'aws-cloudhsm > '

/** With several clusters the prompt shows the user on each ("Interactive mode", CloudHSM CLI). */
const promptOf = ({ logins }: CliSession, clusterIds: ReadonlyArray<ClusterId>): string => {
  const [newest] = [...logins].toReversed()
  if (newest === undefined || clusterIds.length < 2) return PROMPT
  const [clusterId, { username }] = newest
  return `${username}@${clusterId ?? ''} > `
}

/** A line that ends with a backslash continues on the next line, as in AWS's examples. */
const GOES_ON = /(?<!\\)(?:\\\\)*\\$/

const readCommand = async (terminal: Terminal, prompt: string): Promise<TerminalInput> => {
  let text = ''
  for (;;) {
    const answer = await terminal.readLine(text === '' ? prompt : '> ')
    if (answer._tag !== 'line') return answer
    const line = answer.text.trimEnd()
    if (!GOES_ON.test(line)) return { _tag: 'line', text: text + answer.text }
    text += `${line.slice(0, -1)} `
  }
}

const answerOf = async (session: CliSession, args: ReadonlyArray<string>): Promise<string> => {
  const parsed = parseArguments('', args)
  return parsed._tag === 'run' ? `${envelope(await session.run(parsed.command, parsed.given))}\n` : parsed.text
}

/** Reads commands until `quit` or the end of the input, and prints the result of each. */
export const runInteractive = async (
  session: CliSession,
  terminal: Terminal,
  print: (text: string) => void,
): Promise<void> => {
  const clusters = await session.client.call('clusters', {})
  const clusterIds = E.isRight(clusters) ? clusters.right.clusterIds : []
  for (;;) {
    const answer = await readCommand(terminal, promptOf(session, clusterIds))
    if (answer._tag === 'ended') break
    if (answer._tag === 'interrupted') continue
    const args = splitLine(answer.text)
    if (E.isLeft(args)) print(`error: ${args.left}\n`)
    else if (args.right[0] === 'quit' || args.right[0] === 'exit') return
    else if (args.right.length > 0) print(await answerOf(session, args.right))
  }
  if (terminal.isInteractive) print('\n')
}
