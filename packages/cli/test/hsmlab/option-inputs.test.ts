/** Every option of the command tree is used, or refused by name. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import test, { type ExecutionContext } from 'ava'
import type { Command, Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import type { PrivateOptions } from '@hsmlab/instance'
import { inheritedArguments } from '../../src/hsmlab/detach.ts'
import { readArguments } from '../../src/hsmlab/from-code.ts'
import { parseUpArguments, upArgumentsError } from '../../src/hsmlab/program/parse-up-arguments.ts'
import { ONLY_FOR_UP, privateOptionsOf } from '../../src/hsmlab/program/private-options.ts'
import { oppositeOf, readSettings } from '../../src/hsmlab/settings-file.ts'
import { hsmlabProgram } from '../support/index.ts'
import { accepts, leavesOf, samplesOf, takesValue } from '../support/option-samples.ts'

const commandNamed = (name: string): Command => new Map(leavesOf(hsmlabProgram())).get(name)!
const UP = commandNamed('up').options

/** The message with which a command refuses these options. */
const refusalOf = (command: Command, args: ReadonlyArray<string>): string | undefined => {
  try {
    command.parseOptions([...args])
    return undefined
  } catch (error) {
    return (error as Error).message
  }
}

/**
 * The options that collect values, and what becomes of a misspelled one. `parser`: the option refuses it. `command`: the command refuses
 * it, once it knows the names.
 */
const LISTS: Readonly<Record<string, 'parser' | 'command'>> = {
  '--region': 'parser',
  '--allow-rule': 'parser',
  '--allow-origin': 'parser',
  '--client-group': 'parser',
  '--nats': 'parser',
  '--nats-monitor': 'parser',
  '--services': 'parser',
  '--max': 'parser',
  'bench --only': 'parser',
  'chaos explore --only': 'command',
  'chaos explore --skip': 'command',
  'chaos run --skip': 'command',
  'events --log': 'command',
  'events --type': 'command',
  'replay --diff': 'command',
  'audit findings --key-manager': 'command',
}

test('a second value of any option is kept in a list, or refused by name', (t) => {
  const lists = new Set<string>()
  for (const [name, command] of leavesOf(hsmlabProgram())) {
    // An alias shares its value with the option before it.
    const options = new Map(
      command.options
        .filter(takesValue)
        .toReversed()
        .map((each) => [each.attributeName(), each]),
    )
    for (const option of options.values()) {
      const [first, second] = samplesOf(option).map((each) => `${option.long}=${each}`)
      if (first === undefined || second === undefined) continue
      const title = `${name} ${option.long}`
      t.is(refusalOf(command, [first]), undefined, title)
      const value: unknown = command.getOptionValue(option.attributeName())
      const count = Array.isArray(value) ? value.length : undefined
      if (count === undefined) {
        t.true(refusalOf(command, [second])?.includes(`${option.long} is given twice`), title)
        continue
      }
      t.is(refusalOf(command, [second]), undefined, title)
      t.is((command.getOptionValue(option.attributeName()) as unknown[]).length, count + 1, title)
      const key = title in LISTS ? title : (option.long ?? '')
      lists.add(key)
      if (LISTS[key] === 'parser') t.false(accepts(option, `${samplesOf(option)[0]},misspelled!`), title)
    }
  }
  t.deepEqual([...lists].toSorted(), Object.keys(LISTS).toSorted())
})

test('an option is refused together with its opposite or its alias, but may be repeated with the same value', (t) => {
  for (const [name, command] of leavesOf(hsmlabProgram())) {
    for (const option of command.options.filter(({ negate }) => negate)) {
      const opposite = oppositeOf(option, command.options)
      if (opposite === undefined) continue
      const args = [option.long ?? '', takesValue(opposite) ? `${opposite.long}=x` : (opposite.long ?? '')]
      t.true(refusalOf(command, args)?.includes(`${option.long} and ${opposite.long}`), `${name} ${option.long}`)
    }
  }
  t.regex(refusalOf(commandNamed('events'), ['--from=2h', '--since=3h']) ?? '', /--from and --since/)
  t.is(refusalOf(commandNamed('up'), ['--port=1', '--port=1', '--strict', '--strict']), undefined)
  t.regex(upArgumentsError(['--hsms=2', '--hsms=3']) ?? '', /^--hsms is given twice/)
})

test('a background process gets its data folder and its settings only once', (t) => {
  const typed = ['-d', '--data', 'a', '--data=a', '--config', 'b', '--config=b', '--port', '0']
  t.deepEqual(inheritedArguments(typed), ['--port', '0'])
})

test('a settings file may not repeat a key, or set a switch both ways', (t) => {
  const refusal = (source: string): string => E.getOrElse(String)(E.map(() => '')(readSettings('f', source, UP)))
  t.regex(refusal('port: 1\nport: 2'), /^f:2: /)
  t.regex(refusal('strict: true\nno-strict: true'), /^f:2: an earlier line sets strict the other way/)
})

type Read = (args: ReadonlyArray<string>, warn: (text: string) => void) => Promise<E.Either<string, PrivateOptions>>

const messageOf = E.mapLeft(({ message }: Readonly<{ message: string }>) => message)

const throughCommand =
  (name: string): Read =>
  async (args, warn) => {
    const command = commandNamed(name)
    command.parseOptions([...args])
    return messageOf(await privateOptionsOf(command, { environment: {}, warn }))
  }

const ENTRY_POINTS: Readonly<Record<string, Read>> = {
  'up, scenarios and the search': async (args, warn) => messageOf(await parseUpArguments(args, {}, false, warn)),
  run: throughCommand('run'),
  temporary: throughCommand('temporary'),
  'the test kits': (args, warn) => readArguments(args, '/data', {}, { warn }),
}

/** These options of `up` do not describe the instance. */
const OF_THE_COMMAND = ['--json', '--data', '--detach', '--config', '--no-config', '--all']
const OF_THE_INSTANCE = UP.filter(({ long = '' }) => !OF_THE_COMMAND.includes(long))

const settingsFile = async (t: ExecutionContext): Promise<(text: string) => Promise<string>> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-settings-'))
  t.teardown(() => rm(folder, { recursive: true }))
  const file = join(folder, 'hsmlab.yaml')
  return (text) => writeFile(file, `project: true\n${text}`).then(() => `--config=${file}`)
}

const argumentOf = (option: Option, sample = 0): string =>
  takesValue(option) ? `${option.long}=${samplesOf(option).at(sample)}` : (option.long ?? '')
const settingOf = (option: Option): string =>
  `${option.name()}: ${takesValue(option) ? `'${samplesOf(option)[0]}'` : true}`

for (const [entryPoint, read] of Object.entries(ENTRY_POINTS)) {
  const outcomeOf = async (...args: ReadonlyArray<string>) => {
    const messages: string[] = []
    const result = await read(args, (text) => messages.push(text))
    const options = E.isRight(result) ? { ...result.right, origin: undefined } : undefined
    return { options, text: [...messages, E.isLeft(result) ? result.left : ''].join('\n') }
  }

  test(`${entryPoint}: each option and each setting changes the instance, or is named`, async (t) => {
    const write = await settingsFile(t)
    const { options: plain } = await outcomeOf('--no-config')
    for (const option of OF_THE_INSTANCE) {
      const isTaken =
        entryPoint.startsWith('up') || commandNamed('run').options.some(({ long }) => long === option.long)
      const typed = isTaken ? [await outcomeOf('--no-config', argumentOf(option))] : []
      for (const { options, text } of [...typed, await outcomeOf(await write(settingOf(option)))]) {
        const isUsed = options !== undefined && !isDeepStrictEqual(options, plain)
        t.true(isUsed || text.includes(option.name()), `${option.long} ${text}`)
      }
    }
  })

  test(`${entryPoint}: an option replaces the setting of the same name`, async (t) => {
    const write = await settingsFile(t)
    for (const option of OF_THE_INSTANCE.filter(({ long = '' }) => !ONLY_FOR_UP.includes(long))) {
      const typed = argumentOf(takesValue(option) ? option : (oppositeOf(option, UP) ?? option), -1)
      const overridden = await outcomeOf(await write(settingOf(option)), typed)
      t.deepEqual(overridden, await outcomeOf('--no-config', typed), option.long)
    }
  })
}

test('an option that needs another one is refused without it', async (t) => {
  const cases = [
    [['--client-group=sg-0123456789abcdef0'], /--client-group has no effect without --client-subnet/],
    [['--metrics-port=9000'], /--metrics-port has no effect without --nats/],
    [['--no-console', '--console-port=9000'], /--console-port has no effect with --no-console/],
  ] as const
  for (const [args, cause] of cases) {
    const read = await parseUpArguments(['--no-config', ...args], {})
    t.regex(E.isLeft(read) ? read.left.message : '', cause)
  }
})
