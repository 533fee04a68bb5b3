import { Readable, Writable } from 'node:stream'
import { runHsmlab } from '../../src/hsmlab/program/run.ts'

/** The output and exit code of `hsmlab`. `json` is the parsed output. */
export type HsmlabResult = Readonly<{ code: number; output: string; errors: string; json: unknown }>

const collecting = (isTTY: boolean, onText: (text: string) => void) => {
  let text = ''
  const stream = new Writable({
    write: (chunk: Buffer, _, done) => {
      text += chunk.toString('utf8')
      onText(text)
      done()
    },
  })
  return { stream: Object.assign(stream, { isTTY }), text: () => text }
}

const parsed = (text: string): unknown => {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

export type HsmlabOptions = Readonly<{
  isTTY?: boolean
  environment?: Readonly<Record<string, string>>
  onStopSignal?: (run: () => void) => void
  /** The answer to a question. Without it there is no terminal. */
  answer?: string
  /** Standard input. */
  input?: ReadonlyArray<Uint8Array>
  /** Receives the whole output so far, each time it grows. */
  onOutput?: (text: string) => void
}>

/** Runs `hsmlab` in this process. */
export const hsmlab = async (
  data: string,
  line: string,
  {
    isTTY = false,
    environment = {},
    onStopSignal = () => {},
    onOutput = () => {},
    input = [],
    answer,
  }: HsmlabOptions = {},
): Promise<HsmlabResult> => {
  const output = collecting(isTTY, onOutput)
  const errors = collecting(false, () => {})
  const code = await runHsmlab(
    line.split(' ').filter((word) => word !== ''),
    {
      environment: { HSMLAB_DATA: data, ...environment },
      output: output.stream,
      errors: errors.stream,
      input: () => Readable.from(input),
      onStopSignal,
      ...(answer === undefined ? {} : { ask: async () => answer }),
    },
  )
  return { code, output: output.text(), errors: errors.text(), json: parsed(output.text()) }
}
