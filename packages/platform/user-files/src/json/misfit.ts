import * as t from 'io-ts'
import type { FileProblem } from '../problem.ts'
import type { JsonFile } from './read-json.ts'

/** Readable names for the types of io-ts. */
const TYPES: Readonly<Record<string, string>> = { string: 'a text', number: 'a number', boolean: 'true or false' }

/** Reports the first value that a codec rejected, with its line and path. The codec's name describes the expected value. */
export const misfitOf = ([error]: t.Errors, lineAt: JsonFile['lineAt']): FileProblem => {
  const context = error?.context ?? []
  // io-ts adds the index of each intersection member to the context. These indexes are not part of the path in the file.
  const path = context.flatMap(({ key }, i) =>
    key === '' || context[i - 1]?.type instanceof t.IntersectionType ? [] : [key],
  )
  const type = context.at(-1)?.type.name ?? ''
  return { line: lineAt(path), message: `${path.join('.') || 'the file'} must be ${TYPES[type] ?? type}` }
}
