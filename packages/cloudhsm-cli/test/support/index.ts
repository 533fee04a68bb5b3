export { announce, listenFor, temporaryFolder } from './instance.ts'
export { runCli } from './run-cli.ts'
