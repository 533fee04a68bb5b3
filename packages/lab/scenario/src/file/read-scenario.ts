import * as E from 'fp-ts/lib/Either.js'
import type * as t from 'io-ts'
import { type FileProblem, withPlainYamlSpaces } from '@hsmlab/user-files'
import { decodeYaml, type ReadYaml } from '@hsmlab/user-files/yaml'
import { crossCheck } from './cross-check.ts'
import { withSecrets } from './secrets.ts'
import { warningsOf, type CheckContext } from './warnings.ts'
import { Scenario } from './scenario.ts'

type ReadResult<A> = E.Either<ReadonlyArray<FileProblem>, A>

const pathOf = (context: t.Context): ReadonlyArray<string> => context.slice(1).map(({ key }) => key)

const scenarioIn = ({ value, lineAt }: ReadYaml, variables: NodeJS.ProcessEnv): ReadResult<Scenario> => {
  const { data, mistakes: unresolved } = withSecrets(value, variables)
  if (unresolved.length > 0) return E.left(unresolved.map(({ path, message }) => ({ line: lineAt(path), message })))
  const decoded = Scenario.decode(data)
  if (E.isLeft(decoded)) {
    const problems = decoded.left.map(({ context, message }) => ({
      line: lineAt(pathOf(context)),
      message: message ?? 'is not understood',
    }))
    return E.left(problems)
  }
  const mistakes = crossCheck(decoded.right).map(({ path, message }) => ({ line: lineAt(path), message }))
  return mistakes.length > 0 ? E.left(mistakes) : decoded
}

/** Reads a scenario, whose secrets are in `variables`. Left: all errors, in the order of their lines. */
export const readScenario = (source: string, variables: NodeJS.ProcessEnv = {}): ReadResult<Scenario> =>
  decodeYaml(source, (yaml) => scenarioIn(yaml, variables))

/** Warnings about a valid scenario that would run but not test what its author intended. */
export const warningsAbout = (source: string, scenario: Scenario, known: CheckContext): ReadonlyArray<FileProblem> => {
  const yaml = decodeYaml(withPlainYamlSpaces(source), E.right)
  return warningsOf(scenario, known)
    .map(({ path, message }) => ({ line: E.isRight(yaml) ? yaml.right.lineAt(path) : 1, message }))
    .toSorted((a, b) => a.line - b.line)
}
