import { read } from '../../support/repository.ts'
import { fact, type Facts } from './facts.ts'

const sourceOf = (name: string): string => read(`packages/testing/pytest/pytest_hsmlab/${name}.py`)

const namesOf = (subject: string, file: string, pattern: RegExp): Facts =>
  (sourceOf(file).match(pattern) ?? []).map((name) => fact('pytest', subject, name))

const methodFacts = (): Facts =>
  [...sourceOf('instance').matchAll(/^ {4}def ([a-z]\w*|__call__)\((.*)\)/gm)].flatMap(
    ([, name = '', parameters = '']) =>
      (parameters.match(/(?<=^|, \**)\w+/g) ?? []).map((each) => fact('pytest', `Hsmlab.${name}`, `takes ${each}`)),
  )

/** The names of the pytest plug-in. They come from its sources, so that the check needs no Python. */
export const pytestFacts = (): Facts => [
  ...namesOf('export', '__init__', /(?<=^__all__ = .*")\w+(?=")/gm),
  ...namesOf('setting', 'plugin', /(?<=\.add(?:option|ini)\(")[^"]+/g),
  ...namesOf('fixture', 'plugin', /(?<=^@pytest\.fixture.*\ndef )\w+/gm),
  ...namesOf('mark', 'units', /(?<=^SHARED = ")\w+/gm),
  ...methodFacts(),
]
