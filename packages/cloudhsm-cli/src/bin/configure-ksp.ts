import { runConfigure } from '../configure/main.ts'

export const exitCode = runConfigure('ksp', process.argv.slice(2), {
  environment: process.env,
  output: process.stdout,
  errors: process.stderr,
})
