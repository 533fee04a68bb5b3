import { EXIT_CODES, hsmlabProgram, isSetting } from '@hsmlab/cli/testing'
import { CLI_COMMANDS, configureSyntax } from '@hsmlab/cloudhsm-cli/testing'
import { CLIENT_TOOLS } from '@hsmlab/ports'
import { read } from '../../support/repository.ts'
import { fact, type Facts, needs } from './facts.ts'

type Command = ReturnType<typeof hsmlabProgram>
type AwsCommand = Pick<(typeof CLI_COMMANDS)[number], 'path' | 'options'>

/** Only hsmlab itself passes these options. */
const INTERNAL_OPTIONS = ['--echo', '--from-console']

/** The settings that are not named after an option. */
const OWN_SETTINGS = ['max', 'project']

type OptionForm = Readonly<{
  name: string
  short: string | undefined
  isFlag: boolean
  takesValue: boolean
  takesMany: boolean
  choices: ReadonlyArray<string> | undefined
}>

const claimsOf = ({ short, isFlag, takesValue, takesMany, choices = [] }: OptionForm): ReadonlyArray<string> => [
  ...(isFlag ? ['flag'] : []),
  ...(takesValue ? ['value'] : []),
  ...(takesMany ? ['several values'] : []),
  ...(short === undefined ? [] : [`short ${short}`]),
  ...choices.map((choice) => `= ${choice}`),
]

const optionFacts = (command: string, options: ReadonlyArray<OptionForm>): Facts =>
  options.flatMap((option) => claimsOf(option).map((claim) => fact('option', `${command} ${option.name}`, claim)))

const formsOf = ({ options }: Command): ReadonlyArray<OptionForm> =>
  options
    .filter(({ long = '' }) => !INTERNAL_OPTIONS.includes(long))
    .map(({ long = '', short, required, optional, variadic, defaultValue, argChoices }) => ({
      name: long,
      short,
      isFlag: !required,
      takesValue: required || optional,
      takesMany: variadic || Array.isArray(defaultValue),
      choices: argChoices,
    }))

const hsmlabFacts = (command: Command, path: string): Facts => {
  const positions = command.registeredArguments.map((each, index) => ({ ...each, name: `argument-${index + 1}` }))
  const mandatory = [
    ...positions.filter(({ required }) => required).map(({ name }) => name),
    ...command.options.filter((each) => each.mandatory).map(({ long = '' }) => long),
  ]
  const claims = positions.flatMap(({ name, variadic, argChoices = [] }) => [
    name,
    ...(variadic ? [`${name} repeats`] : []),
    ...argChoices.map((choice) => `${name} = ${choice}`),
  ])
  return [
    ...[needs(mandatory), ...claims].map((claim) => fact('command', path, claim)),
    ...optionFacts(path, formsOf(command)),
    ...command.commands.flatMap((each) =>
      [each.name(), ...each.aliases()].flatMap((name) => hsmlabFacts(each, `${path} ${name}`)),
    ),
  ]
}

const awsToolFacts = (program: string, { path, options }: AwsCommand): Facts => {
  const command = [program, ...path].join(' ')
  const mandatory = options.filter(({ required }) => required).map(({ name }) => `--${name}`)
  const forms = options.map(({ name, short, flag, optionalValue, many, choices }) => ({
    name: `--${name}`,
    short: short && `-${short}`,
    isFlag: flag === true || optionalValue === true || many === 'any',
    takesValue: flag !== true,
    takesMany: many !== undefined,
    choices,
  }))
  return [fact('command', command, needs(mandatory)), ...optionFacts(command, forms)]
}

const settingFacts = (program: Command): Facts => {
  const names = program.commands.filter((each) => each.name() === 'up').flatMap(formsOf)
  return [...names.map(({ name }) => name.slice('--'.length)), ...OWN_SETTINGS]
    .filter((name) => isSetting(program, name))
    .map((name) => fact('setting', 'hsmlab.yaml', name))
}

/** The programs, commands, options and settings, from the tables that the parsers use. */
export const commandFacts = (): Facts => {
  const program = hsmlabProgram()
  const { bin } = JSON.parse(read('package.json')) as Readonly<{ bin: object }>
  return [
    ...Object.keys(bin).map((name) => fact('command', name, 'installed')),
    ...EXIT_CODES.map((code) => fact('command', 'hsmlab', `has exit code ${code}`)),
    ...hsmlabFacts(program, 'hsmlab'),
    ...settingFacts(program),
    ...CLI_COMMANDS.flatMap((command) => awsToolFacts('cloudhsm-cli', command)),
    ...CLIENT_TOOLS.flatMap((tool) =>
      Object.values(configureSyntax(tool)).flatMap((command) => awsToolFacts(`configure-${tool}`, command)),
    ),
  ]
}
