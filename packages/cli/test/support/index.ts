import { PassThrough } from 'node:stream'
import type { Command } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { EXIT } from '../../src/hsmlab/outcome.ts'
import { contextOf } from '../../src/hsmlab/program/context.ts'
import { programOf } from '../../src/hsmlab/program/run.ts'
import { readSettings } from '../../src/hsmlab/settings-file.ts'

export const EXIT_CODES: ReadonlyArray<number> = Object.values(EXIT)

/** The tree of all commands, for tests that only read it. */
export const hsmlabProgram = (): Command => {
  const unused = new PassThrough()
  return programOf(
    contextOf({ environment: {}, output: unused, errors: unused, input: () => unused, onStopSignal: () => {} }),
  )
}

/** Whether `hsmlab up` knows this name in `hsmlab.yaml`, whatever its value. */
export const isSetting = ({ commands }: Command, name: string): boolean => {
  const options = commands.flatMap((each) => (each.name() === 'up' ? each.options : []))
  const known = options.filter((option) => option.attributeName() !== 'config')
  const read = readSettings('hsmlab.yaml', `${name}: true`, known)
  return E.isRight(read) || read.left.includes(` ${name}: `)
}
