import { endOnBrokenPipe, openTerminal } from '@hsmlab/adapter-node/local'
import { runHsmlab } from './hsmlab/program/run.ts'

const ask = async (question: string): Promise<string | undefined> => {
  const terminal = openTerminal({ input: process.stdin, output: process.stderr })
  const answer = await terminal.readLine(question)
  terminal.close()
  return answer._tag === 'line' ? answer.text : undefined
}

endOnBrokenPipe(process.stdout)
export const exitCode = runHsmlab(process.argv.slice(2), {
  environment: process.env,
  output: process.stdout,
  errors: process.stderr,
  input: () => process.stdin,
  ...(process.stdin.isTTY && process.stderr.isTTY ? { ask } : {}),
  onStopSignal: (run) => {
    for (const name of ['SIGINT', 'SIGTERM', 'SIGBREAK']) process.on(name, run)
    // Windows has no signal by which a parent asks its child to stop.
    process.on('message', (message) => message === 'stop' && run())
    process.channel?.unref()
  },
})
