import { createInterface } from 'node:readline'
import { Readable, Writable } from 'node:stream'
import { inspect } from 'node:util'
import { runHsmlab } from '@hsmlab/cli/run'
import { runCloudhsmCli, runConfigure } from '@hsmlab/cloudhsm-cli'
import type { CommandReply, CommandRequest } from './command-runner.ts'

/** The process of `commandRunner`. It reads requests and writes replies as lines of JSON. */

const collect = (chunks: Buffer[]): Writable =>
  new Writable({
    write: (chunk: Buffer, _encoding, done) => {
      chunks.push(chunk)
      done()
    },
  })

const exitCodeOf = async (request: CommandRequest, output: Writable, errors: Writable) => {
  const { program, args, folder, data, variables } = request
  process.chdir(folder)
  process.env['HSMLAB_DATA'] = data
  const io = { environment: { ...process.env, ...variables }, output, errors }
  const input = Readable.from([])
  switch (program) {
    case 'hsmlab':
      return runHsmlab(args, { ...io, input: () => input, onStopSignal: () => undefined })
    case 'cloudhsm-cli':
      return runCloudhsmCli(args, { ...io, input })
    case 'configure-cli':
      return runConfigure('cli', args, io)
    case 'configure-pkcs11':
      return runConfigure('pkcs11', args, io)
    case 'configure-jce':
      return runConfigure('jce', args, io)
  }
}

const reply = async (request: CommandRequest): Promise<void> => {
  const [stdout, stderr]: [Buffer[], Buffer[]] = [[], []]
  const status = await exitCodeOf(request, collect(stdout), collect(stderr)).catch((error: unknown) => {
    // Node does the same with an uncaught error.
    stderr.push(Buffer.from(inspect(error)))
    return 1
  })
  const result: CommandReply = {
    id: request.id,
    status,
    stdoutBase64: Buffer.concat(stdout).toString('base64'),
    stderr: Buffer.concat(stderr).toString(),
  }
  process.stdout.write(`${JSON.stringify(result)}\n`)
}

createInterface(process.stdin)
  .on('line', (line) => void reply(JSON.parse(line) as CommandRequest))
  .on('close', () => process.exit())
