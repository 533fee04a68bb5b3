import * as E from 'fp-ts/lib/Either.js'
import { type Node, type ParseError, parseTree, printParseErrorCode } from 'jsonc-parser'
import { type Json, unlessThrown } from '@hsmlab/base'
import { oddCharacterIn, withPlainJsonSpaces } from '../odd-characters.ts'
import { type FileProblem, lineOf } from '../problem.ts'

/** A parsed JSON file with the line numbers of its values. */
export type JsonFile = Readonly<{
  value: Json
  /** The line of the value at this path, or of its nearest parent. List items are addressed by index. */
  lineAt: (path: ReadonlyArray<string>) => number
}>

const UNFINISHED = 'the file ends before everything is closed that was opened'
const MESSAGES: Readonly<Record<string, string>> = {
  InvalidCommentToken: 'JSON does not allow comments',
  UnexpectedEndOfComment: 'JSON does not allow comments',
  PropertyNameExpected: 'a name in double quotes belongs here',
  ValueExpected: 'a value belongs here',
  ColonExpected: 'a colon is missing after a name',
  CommaExpected: 'a comma is missing before this',
  CloseBraceExpected: UNFINISHED,
  CloseBracketExpected: UNFINISHED,
  EndOfFileExpected: 'there is text after the end of the JSON value',
  UnexpectedEndOfString: 'a closing quotation mark is missing',
  InvalidEscapeCharacter: 'a backslash in a text is written \\\\',
  InvalidUnicode: '\\u needs four hexadecimal digits',
  InvalidCharacter: 'a string contains a control character such as a tab: write \\t',
}

/** The message never quotes the text, which may be a secret. */
const problemOf = (text: string, { error, offset }: ParseError): FileProblem => {
  const before = text.slice(0, offset).trimEnd()
  if (before.endsWith(',') && '}]'.includes(text[offset] ?? '-')) {
    return {
      line: lineOf(text, before.length),
      message: 'JSON does not allow a trailing comma',
    }
  }
  const line = lineOf(text, offset)
  const odd = oddCharacterIn(text.split('\n')[line - 1] ?? '')
  const message =
    MESSAGES[printParseErrorCode(error)] ?? 'this is neither a text in double quotes nor a number, true, false or null'
  return { line, message: odd === undefined ? message : `${message} (there is a ${odd.name} in this line)` }
}

/** Finds the first duplicate member of an object. JSON parsers differ on which duplicate they use. */
const twiceIn = (text: string, root: Node): FileProblem | undefined => {
  const open = [root]
  for (let node = open.pop(); node !== undefined; node = open.pop()) {
    const names = new Map<unknown, number>()
    const { type, children = [] } = node
    for (const { children: [name] = [] } of type === 'object' ? children : []) {
      if (name === undefined) continue
      const first = names.get(name.value)
      if (first !== undefined) {
        const message = `the member ${String(name.value)} is a duplicate: the first is in line ${lineOf(text, first)}`
        return { line: lineOf(text, name.offset), message }
      }
      names.set(name.value, name.offset)
    }
    open.push(...children.toReversed())
  }
  return undefined
}

const nodeAt = (root: Node, path: ReadonlyArray<string>): Node => {
  let node = root
  for (const step of path) {
    const { type, children = [] } = node
    const next: Node | undefined =
      type === 'array' ? children[Number(step)] : children.find(({ children: [name] = [] }) => name?.value === step)
    if (next === undefined) return node
    // A member begins with its name: errors in name or value are reported there.
    node = next.children?.[1] !== undefined && next.type === 'property' ? next.children[1] : next
  }
  return node
}

const parsed = (text: string, errors: ParseError[]): Node | undefined =>
  unlessThrown(() => parseTree(text, errors, { disallowComments: true }))

/**
 * Parses strict JSON (RFC 8259), as AWS does for policies and settings: no comments, trailing commas or duplicate members. Fails with the
 * first error and its line.
 */
export const readJson = (source: string): E.Either<FileProblem, JsonFile> => {
  const text = withPlainJsonSpaces(source)
  const errors: ParseError[] = []
  const root = parsed(text, errors)
  const [first] = errors.toSorted((a, b) => a.offset - b.offset)
  if (first !== undefined) return E.left(problemOf(text, first))
  if (root === undefined) return E.left({ line: 1, message: 'it is nested too deep' })
  const twice = twiceIn(text, root)
  if (twice !== undefined) return E.left(twice)
  return E.right({
    value: JSON.parse(text) as Json,
    lineAt: (path) => lineOf(text, nodeAt(root, path).offset),
  })
}
