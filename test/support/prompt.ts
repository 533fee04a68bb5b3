import type { ExecutionContext } from 'ava'
import { type Home, bin } from './instance.ts'
import { launch } from './run.ts'
import { requireTool } from './tools.ts'

/** A question of CloudHSM CLI, and the answer to type. A function computes the answer when the question appears. */
export type Exchange = readonly [question: string, answer: string | (() => Promise<string>)]

export type Envelope = Readonly<{ error_code: 0 | 1; data: unknown }>

/** A session of `cloudhsm-cli interactive`. */
export type Prompt = Readonly<{
  /** Types a command, answers its questions, and returns its response. */
  run: (line: string, ...exchanges: ReadonlyArray<Exchange>) => Promise<Envelope>
  /** All terminal output so far. */
  screen: () => string
  quit: () => Promise<void>
}>

const PROMPT = 'aws-cloudhsm > '
const SIGHT_MILLIS_MAX = 90_000

/** Opens the real tool on a pseudo terminal, using util-linux's `script`. Returns `undefined` if `script` is missing. */
export const openPrompt = async (t: ExecutionContext, { folder, data }: Home): Promise<Prompt | undefined> => {
  const script = requireTool(t, 'script')
  if (script === undefined) return undefined
  const command = [process.execPath, bin('cloudhsm-cli'), 'interactive'].join(' ')
  const env = { ...process.env, HSMLAB_DATA: data, TERM: 'xterm' }
  const child = launch(script, ['-qefc', command, '/dev/null'], { cwd: folder, env })
  const ended = new Promise<void>((resolve) => child.once('exit', () => resolve()))
  // A failed test does not quit the session.
  t.teardown(() => void child.kill())
  let screen = ''
  let seen = 0
  let look = (): void => undefined
  child.stdout.on('data', (chunk: Buffer) => {
    screen += chunk.toString()
    look()
  })

  /** Waits for `text`, and resolves to the output between the previous match and this one. */
  const sees = (text: string): Promise<string> =>
    new Promise((resolve, reject) => {
      const late = setTimeout(() => reject(new Error(`no '${text}' in ${screen.slice(seen)}`)), SIGHT_MILLIS_MAX)
      look = () => {
        const at = screen.indexOf(text, seen)
        if (at < 0) return
        clearTimeout(late)
        const between = screen.slice(seen, at)
        seen = at + text.length
        look = () => undefined
        resolve(between)
      }
      look()
    })
  const type = (text: string): void => void child.stdin.write(`${text}\r`)

  await sees(PROMPT)
  return {
    run: async (line, ...exchanges) => {
      type(line)
      for (const [question, answer] of exchanges) {
        await sees(question)
        type(typeof answer === 'string' ? answer : await answer())
      }
      const response = await sees(PROMPT)
      const envelope = /^\{\r?\n[^]*?^\}/m.exec(response)
      if (envelope === null) throw new Error(`no envelope: ${response}`)
      return JSON.parse(envelope[0]) as Envelope
    },
    screen: () => screen,
    quit: async () => {
      type('quit')
      await ended
    },
  }
}
