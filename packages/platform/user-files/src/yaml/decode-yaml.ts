import * as E from 'fp-ts/lib/Either.js'
import { oddCharacterIn, withPlainYamlSpaces } from '../odd-characters.ts'
import type { FileProblem } from '../problem.ts'
import { type ReadYaml, readYaml } from './read-yaml.ts'

type DecodeResult<A> = E.Either<ReadonlyArray<FileProblem>, A>

/** Names an invisible or misleading character in the line of the problem. It quotes no value, which may be a secret. */
const withOddCharacter = (lines: ReadonlyArray<string>, { line, message }: FileProblem): FileProblem => {
  const odd = oddCharacterIn(lines[line - 1] ?? '')
  if (odd === undefined) return { line, message }
  const key = /^[\s{-]*([\w-]{1,40}:)/.exec(odd.before)?.[1]
  const place = odd.before === '' ? ' at its start' : key === undefined ? '' : ` after '${key}'`
  return { line, message: `${message} (this line has a ${odd.name}${place})` }
}

/**
 * Parses a YAML file and passes it to `decode`. A text that is valid as written is never changed. Otherwise, no-break and other unusual
 * spaces count as spaces where YAML needs one. Fails with the errors in line order.
 */
export const decodeYaml = <A>(source: string, decode: (yaml: ReadYaml) => DecodeResult<A>): DecodeResult<A> => {
  const attempt = (text: string): DecodeResult<A> => {
    const yaml = readYaml(text)
    return E.isLeft(yaml) ? E.left([yaml.left]) : decode(yaml.right)
  }
  const asWritten = attempt(source)
  if (E.isRight(asWritten)) return asWritten
  const plain = withPlainYamlSpaces(source)
  const decoded = plain === source ? asWritten : attempt(plain)
  if (E.isRight(decoded)) return decoded
  const lines = plain.split('\n')
  return E.left(decoded.left.map((problem) => withOddCharacter(lines, problem)).toSorted((a, b) => a.line - b.line))
}
