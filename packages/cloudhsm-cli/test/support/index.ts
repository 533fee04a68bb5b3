export { CLI_COMMANDS } from '../../src/cloudhsm/table.ts'
export { configureSyntax } from '../../src/configure/options.ts'
export { announce, listenFor, temporaryFolder } from './instance.ts'
export { runCli } from './run-cli.ts'
