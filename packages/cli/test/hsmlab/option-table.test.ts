import { PassThrough } from 'node:stream'
import test from 'ava'
import { optionNames } from '../../src/hsmlab/from-code.ts'
import { contextOf } from '../../src/hsmlab/program/context.ts'
import { ONLY_FOR_UP } from '../../src/hsmlab/program/private-options.ts'
import { programOf } from '../../src/hsmlab/program/run.ts'
import { leavesOf } from '../support/option-samples.ts'

const stream = () => new PassThrough().resume()
const newProgram = () =>
  programOf(
    contextOf({ environment: {}, output: stream(), errors: stream(), input: stream, onStopSignal: () => undefined }),
  )

test('every entry point takes every option of an instance', (t) => {
  const commands = new Map(leavesOf(newProgram()))
  for (const option of commands.get('up')!.options.filter(({ long = '' }) => !ONLY_FOR_UP.includes(long))) {
    t.true(optionNames().includes(option.attributeName()), option.flags)
    for (const name of ['run', 'temporary', 'chaos run', 'chaos explore'])
      t.true(
        commands.get(name)!.options.some(({ flags }) => flags === option.flags),
        `${name} ${option.flags}`,
      )
  }
})

test('no command begins with an unknown option or a surplus argument', async (t) => {
  const program = newProgram()
  for (const [name, command] of leavesOf(program)) {
    command.action(() => t.fail(`${name} has begun`))
    const { registeredArguments: own } = command
    for (const last of own.some(({ variadic }) => variadic) ? ['--unknown'] : ['--unknown', 'surplus'])
      await t.throwsAsync(program.parseAsync([...name.split(' '), ...own.map(() => '1'), last], { from: 'user' }))
  }
})
