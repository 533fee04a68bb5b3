import type { CommandSyntax } from '../../syntax/syntax.ts'
import { CLUSTER_ID } from '../options.ts'

/** `cloudhsm-cli interactive`. It is not a command of the interactive mode itself. */
export const INTERACTIVE: CommandSyntax = {
  path: ['interactive'],
  summary: 'Start the interactive mode',
  options: [CLUSTER_ID],
}
