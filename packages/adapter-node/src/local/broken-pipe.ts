import { systemReason } from './system-reason.ts'

/**
 * Exits quietly when the reader of the output closes the pipe, as `head` does. Exits with an error message when the output cannot be
 * written, for example on a full disk.
 */
export const endOnBrokenPipe = (output: NodeJS.WriteStream): void => {
  output.on('error', (error: Error) => {
    if ('code' in error && error.code === 'EPIPE') process.exit(0)
    process.stderr.write(`The output cannot be written: ${systemReason(error)}\n`)
    process.exit(1)
  })
}
