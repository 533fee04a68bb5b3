import * as E from 'fp-ts/lib/Either.js'
import { closest } from '@hsmlab/base'
import { CLIENT_SWITCHES, type ClientSwitches, switchFlag, type SwitchName } from './client-switches.ts'

type Spelling = readonly [text: string, setting: readonly [SwitchName, boolean | string]]

const spellings = (): ReadonlyArray<Spelling> =>
  CLIENT_SWITCHES.flatMap(({ name, choices }): ReadonlyArray<Spelling> => {
    const flag = switchFlag(name)
    if (choices !== undefined) return choices.map((choice) => [`${flag}=${choice}`, [name, choice]])
    return [
      [flag, [name, true]],
      [`no-${flag}`, [name, false]],
    ]
  })

/** Parses client switches as `hsmlab up` names them, with or without their dashes, separated by commas or spaces. */
export const readSwitches = (text: string): E.Either<string, ClientSwitches> => {
  const known = new Map(spellings())
  const switches = new Map<SwitchName, boolean | string>()
  for (const typed of text.split(/[\s,]+/).filter((each) => each !== '')) {
    const flag = typed.replace(/^--/, '')
    const setting = known.get(flag)
    if (setting === undefined) {
      const names = [...known.keys()]
      const near = closest(flag, names)
      return E.left(
        `There is no switch ${typed}. ${near ? `Did you mean ${near}?` : `There are: ${names.join(', ')}.`}`,
      )
    }
    const [name, value] = setting
    if ((switches.get(name) ?? value) !== value) return E.left(`${switchFlag(name)} has two values. Give only one.`)
    switches.set(name, value)
  }
  return E.right(Object.fromEntries(switches))
}
