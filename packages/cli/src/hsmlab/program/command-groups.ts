import type { CommandGroups } from './help.ts'

/** All commands, as the help lists them. */
export const COMMAND_GROUPS: CommandGroups = {
  'Start and stop:': ['up', 'open', 'env', 'status', 'down'],
  'Test your program:': ['init', 'run', 'temporary', 'chaos', 'clock'],
  'Debug:': ['why', 'calls', 'logs', 'metrics'],
  'Audit:': ['events', 'replay', 'audit'],
  'Manage the data:': ['backup', 'save', 'checkpoint', 'reset', 'repair', 'volume'],
  'Run on several hosts:': ['invite', 'join', 'forget'],
  'Learn and set up:': ['learn', 'install-client', 'completion'],
  'Test hsmlab itself:': ['simulate', 'bench'],
}
