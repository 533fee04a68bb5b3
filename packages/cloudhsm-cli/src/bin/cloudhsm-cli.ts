import { endOnBrokenPipe } from '@hsmlab/adapter-node/local'
import { runCloudhsmCli } from '../cloudhsm/main.ts'

endOnBrokenPipe(process.stdout)
export const exitCode = runCloudhsmCli(process.argv.slice(2), {
  environment: process.env,
  input: process.stdin,
  output: process.stdout,
  errors: process.stderr,
})
