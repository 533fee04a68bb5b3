import type { Command } from 'commander'
import { closest } from '@hsmlab/base'
import { faultNamesWith } from '@hsmlab/operator-api'
import { withTypedFolder } from '../hints/direct-hints.ts'
import { manualText } from './manual.ts'

const INCIDENTS = 'To test your program in the incidents of AWS: hsmlab chaos run incidents -- COMMAND'
const KILL_ZONE = ['kill-zone stop-zone fail-zone zone az', 'To kill a zone: hsmlab chaos kill-az ZONE'] as const
const ofAnyPlace = (verb: string): string =>
  [
    `To ${verb} a zone: hsmlab chaos ${verb}-az ZONE`,
    `To ${verb} an HSM: hsmlab chaos ${verb}-hsm HSM`,
    `To ${verb} a service: hsmlab chaos ${verb}-service SERVICE`,
  ].join('\n')
const SLOW = `To delay messages: hsmlab chaos latency PLACES --millis 200
To slow down an HSM: hsmlab chaos slow-hsm PLACE --millis 200
To slow down a disk: hsmlab chaos disk-slow PLACE --millis 200`
const DISK = `To fill a disk: hsmlab chaos disk-full PLACE
To make its writes fail: hsmlab chaos disk-error PLACE
To slow it down: hsmlab chaos disk-slow PLACE --millis 200`
const CLOCK = `To set a clock wrong: hsmlab chaos clock-skew PLACE --millis 5m
To stop a clock: hsmlab chaos clock-freeze PLACE`
const PERIOD =
  'To list the events of a period: hsmlab events --from POINT\nTo compare two states: hsmlab replay --diff POINT now'
const FOR_MANUAL = ['docs', 'doc', 'manual', 'man', 'guide']

const OF_A_KEY =
  'To list the events of a key: hsmlab events --key NAME\nTo show a key as it was: hsmlab replay --key NAME --at POINT'
const OF_A_LOG = 'To list the events of a zone, an HSM or a service: hsmlab events --log NAME'

/** Options that people try, by command. */
const GUESSED_OPTIONS: Readonly<Record<string, readonly [RegExp, hint: string]>> = {
  replay: [/^--(?:from|to|since|until)(?:=|$)/, PERIOD],
  events: [/^--(?:zone|az|hsm|service)(?:=|$)/, OF_A_LOG],
}

/** Words that people try in the place of a command, by the group in which they try them. */
const GUESSES: Readonly<Record<string, ReadonlyArray<readonly [words: string, hint: string]>>> = {
  hsmlab: [
    ['start serve server launch', 'To start hsmlab: hsmlab up'],
    ['stop shutdown quit exit kill', 'To stop hsmlab, and keep its data: hsmlab down'],
    ['restart reload reboot', 'To restart hsmlab with its data: hsmlab down && hsmlab up'],
    ['test tests exec', 'To run your tests with a temporary cluster: hsmlab run -- COMMAND'],
    ['explore search fuzz', 'To find the faults that break your program: hsmlab chaos explore -- COMMAND'],
    ['incidents incident', INCIDENTS],
    ['fault faults inject', 'To see the faults that you can inject: hsmlab chaos --help'],
    KILL_ZONE,
    ['keys key', 'To list all keys: hsmlab audit inventory'],
    ['users user', 'To list the users of the HSMs: cloudhsm-cli user list'],
    ['ps ls list show info health doctor clusters hsms programs', 'To see what is running: hsmlab status'],
    ['console ui web dashboard', 'To open the web console: hsmlab open'],
    ['errors refusals explain debug', 'To see why calls failed: hsmlab why'],
    ['profile', 'To profile the calls of your program: hsmlab run --profile -- COMMAND'],
    ['snapshot export', 'To save the whole state: hsmlab save FILE'],
    ['backups', 'To list the backups: hsmlab backup list'],
    ['restore', 'To restore a backup: hsmlab backup restore ID\nTo start from a saved state: hsmlab up --from FILE'],
    ['load import', 'To start from a saved state: hsmlab up --from FILE'],
    ['version', 'To print the version: hsmlab --version'],
  ],
  audit: [['keys list', 'To list all keys: hsmlab audit inventory']],
  chaos: [
    ['incidents incident test', INCIDENTS],
    ['search fuzz', 'To find the faults that break your program: hsmlab chaos explore -- COMMAND'],
    KILL_ZONE,
    ['kill crash fail down', ofAnyPlace('kill')],
    ['pause freeze suspend', ofAnyPlace('pause')],
    ['restart reboot', ofAnyPlace('restart')],
    ['partition split isolate disconnect network', 'To cut a zone or a service off: hsmlab chaos cut PLACES'],
    ['drop', 'To lose messages: hsmlab chaos loss PLACES --percent 10'],
    ['slow delay lag', SLOW],
    ['disk', DISK],
    ['clock skew', CLOCK],
    ['stop clear reset undo', 'To end all faults: hsmlab chaos heal'],
    ['status ls show', 'To see the active faults: hsmlab chaos list'],
  ],
}

/** These commands delete or overwrite data, so no typing mistake may lead to them. */
export const DESTRUCTIVE: ReadonlyArray<string> = [
  'hsmlab reset',
  'hsmlab repair',
  'hsmlab forget',
  'hsmlab volume write',
  ...[...faultNamesWith('hsmEffect', 'destroys'), 'lose-feed'].map((name) => `hsmlab chaos ${name}`),
]

const pathOf = (command: Command): string =>
  command.parent === null ? command.name() : `${pathOf(command.parent)} ${command.name()}`

const harmlessIn = (group: Command): ReadonlyArray<Command> =>
  group
    .createHelp()
    .visibleCommands(group)
    .filter((each) => each.parent !== null && !DESTRUCTIVE.includes(pathOf(each)))

const hintFor = (program: Command, group: Command, word: string, args: ReadonlyArray<string>): string | undefined => {
  if (FOR_MANUAL.includes(word)) return manualText()
  const guessed = GUESSES[group.name()]?.find(([words]) => words.split(' ').includes(word))
  if (guessed !== undefined) return withTypedFolder(guessed[1], program, args)
  const elsewhere = [program, ...program.commands].flatMap(harmlessIn).filter((each) => each.name() === word)
  const near = closest(
    word,
    harmlessIn(group).map((each) => each.name()),
  )
  const meant = elsewhere.length > 0 ? elsewhere.map(pathOf).join(', or ') : near
  if (meant !== undefined) return `(Did you mean ${meant}?)`
  return group.name() === 'audit'
    ? withTypedFolder('To see the history of a key: hsmlab audit key NAME', program, args)
    : undefined
}

/** `first` is the argument after the command. */
const argumentMistake = (name: string, first: string, args: ReadonlyArray<string>): string | undefined => {
  const [pattern, hint] = GUESSED_OPTIONS[name] ?? []
  if (pattern === undefined) return undefined
  const option = args.find((each) => pattern.test(each))
  if (option !== undefined) return `error: unknown option '${option}'\n${hint}`
  return first.startsWith('-') ? undefined : `error: ${name} takes only options, but got '${first}'\n${OF_A_KEY}`
}

/** Ends with a usage error and a hint if `args` begin with an unknown command. Commander's own hint could be `reset`. */
export const refuseUnknownCommand = (program: Command, args: ReadonlyArray<string>): void => {
  let group = program
  for (const word of args.filter((each) => each !== '--' && each !== 'help')) {
    const mistake = argumentMistake(group.name(), word, args)
    if (mistake !== undefined) group.error(withTypedFolder(mistake, program, args))
    if (group.commands.length === 0 || word.startsWith('-')) return
    const next = group.commands.find((each) => [each.name(), ...each.aliases()].includes(word))
    const lines = (): ReadonlyArray<string> =>
      [`error: unknown command '${word}'`, hintFor(program, group, word.toLowerCase(), args) ?? []].flat()
    group = next ?? group.error(lines().join('\n'))
  }
}
