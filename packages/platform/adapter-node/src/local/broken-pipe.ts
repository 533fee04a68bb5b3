import { systemReason } from './system-reason.ts'

/**
 * Exits quietly when the reader of the output closes the pipe, as `head` does. Exits with an error message when the output cannot be
 * written, for example on a full disk. A program that must clean up first passes its own `end`.
 */
export const endOnBrokenPipe = (
  output: NodeJS.WriteStream,
  end: (exitCode: number) => void = (code) => process.exit(code),
): void => {
  output
    .on('error', () => undefined)
    .once('error', (error: Error) => {
      if ('code' in error && error.code === 'EPIPE') return end(0)
      process.stderr.write(`The output cannot be written: ${systemReason(error)}\n`)
      end(1)
    })
}
