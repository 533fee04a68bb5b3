import { hsmlabProgram } from '@hsmlab/cli/testing'
import { faultNames } from '@hsmlab/operator-api'

/**
 * How a command treats a lived-in instance.
 * - `spares`: the ledger is the same afterwards. `exits`: its exit codes, by default 0. `isEndless`: it runs until Ctrl-C.
 * - `destroys`: the ledger loses only what the command has named on standard error, and only with `--yes`.
 * - `resets`: the user has asked to lose all data, and only the foreign files must stay.
 * - `catalogue`: each of its entries is a case of its own.
 */
export type Treatment =
  | Readonly<{ kind: 'spares'; args: string; exits?: ReadonlyArray<number>; isEndless?: true }>
  | Readonly<{ kind: 'destroys' | 'resets'; args: string }>
  | Readonly<{ kind: 'catalogue' }>

const spares = (args = '', ...exits: ReadonlyArray<number>): Treatment => ({
  kind: 'spares',
  args,
  ...(exits.length > 0 && { exits }),
})
const endless = (args = ''): Treatment => ({ kind: 'spares', args, exits: [0, 130], isEndless: true })

/** Every command but the faults. They run in this order, in the folder above the data folder. */
export const COMMANDS: Readonly<Record<string, Treatment>> = {
  status: spares(),
  env: spares(),
  logs: spares(),
  metrics: spares(),
  why: spares(),
  calls: endless(),
  events: spares(),
  replay: spares('--verify'),
  open: spares('--json'),
  completion: spares('bash'),
  clock: spares(),
  'audit show': spares(),
  'audit tail': endless(),
  'audit key': spares('precious'),
  'audit user': spares('bob'),
  'audit inventory': spares(),
  'audit findings': spares('', 4),
  'audit report': spares(),
  'audit verify': spares(),
  'audit checkpoint': spares(),
  'audit prove': spares('no-such-record', 1),
  'audit check': spares('no-such-file', 4),
  'backup create': spares(),
  'backup list': spares(),
  'backup show': spares('latest'),
  'backup restore': spares('latest --key precious', 1),
  'chaos list': spares(),
  'chaos heal': spares('kill-az', 1),
  'chaos scenarios': spares(),
  'chaos schema': spares(),
  'chaos check': spares('tamper'),
  'chaos explore': spares('--only persistent -- node -e 0', 2),
  'volume read': spares('vol-00000000000000000', 1),
  'volume write': spares('vol-00000000000000000', 1),
  invite: spares('client-proxy', 1),
  forget: spares('client-proxy', 1),
  join: spares('no-such-token', 1),
  up: spares('--port 0', 1),
  run: spares('-- node -e 0'),
  temporary: spares(),
  simulate: spares('--runs 1'),
  init: spares('--runner pytest'),
  'install-client': spares('--prefix client'),
  save: spares('state.tgz'),
  checkpoint: spares('', 1),
  repair: spares('kms --reset --stop', 1),
  bench: spares('--running --quick', 0, 1),
  down: { kind: 'resets', args: '' },
  reset: { kind: 'resets', args: '--yes --stop' },
  'clock forward': { kind: 'destroys', args: '100d' },
  'chaos run': { kind: 'catalogue' },
  learn: { kind: 'catalogue' },
}

/** The faults that may cost the user something, if they name it. All others must spare the ledger. */
export const DESTRUCTIVE_FAULTS = ['tamper', 'lose-storage', 'replace-hsm', 'torn-write', 'flip-bit', 'roll-back']

/** These commands only group others. */
const GROUPS = ['', 'audit', 'backup', 'chaos', 'volume']

type Command = ReturnType<typeof hsmlabProgram>

const commandsBelow = (command: Command, path: string): ReadonlyArray<readonly [string, Command]> => [
  [path, command],
  ...command.commands.flatMap((each) => commandsBelow(each, `${path} ${each.name()}`.trim())),
]

/** The commands of the parser, without the faults. */
export const commandPaths = (): ReadonlyArray<string> =>
  commandsBelow(hsmlabProgram(), '')
    .map(([path]) => path)
    .filter((path) => ![...GROUPS, ...faultNames.map((name) => `chaos ${name}`)].includes(path))

/** The options and arguments that take a file or a folder, such as `audit report --out` and `save FILE`. */
export const pathParameters = (): ReadonlyArray<string> =>
  commandsBelow(hsmlabProgram(), '').flatMap(([path, { options, registeredArguments }]) =>
    [
      ...options.flatMap(({ flags, long = '' }) => (/\b(?:FILE|DIR)\b/.test(flags) ? long : [])),
      ...registeredArguments.map((each) => each.name()).filter((name) => name === 'FILE' || name === 'DIR'),
    ].map((name) => `${path} ${name}`),
  )
