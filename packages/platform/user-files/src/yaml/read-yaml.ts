import * as E from 'fp-ts/lib/Either.js'
import { type Document, isNode, LineCounter, parseDocument, type YAMLError } from 'yaml'
import type { FileProblem } from '../problem.ts'

/** A parsed YAML text. Lines count from 1. */
export type ReadYaml = Readonly<{
  value: unknown
  /** The syntax tree, for readers that need a value as it was written. */
  contents: unknown
  /** The line of the value at a path, or of its nearest parent. */
  lineAt: (path: ReadonlyArray<string>) => number
  lineOfOffset: (offset: number) => number
}>

const lineIn = (document: Document, lines: LineCounter, path: ReadonlyArray<string>): number => {
  for (let length = path.length; length >= 0; length -= 1) {
    const steps = path.slice(0, length).map((key) => (/^\d+$/.test(key) ? Number(key) : key))
    const node: unknown = length === 0 ? document.contents : document.getIn(steps, true)
    if (isNode(node) && node.range != null) return lines.linePos(node.range[0]).line
  }
  return 1
}

const messageOf = ({ code, message, pos: [start] }: YAMLError, source: string): string => {
  const rest = source.slice(start)
  if (code === 'DUPLICATE_KEY') return `'${/^["']?([^"':\n]*)/.exec(rest)?.[1]}' is set twice: remove one of them`
  if (code === 'MULTIPLE_DOCS') return 'a second YAML document begins here: remove the "---", or split the file'
  return rest.startsWith('```')
    ? 'this is a code fence of Markdown: remove the lines with ```'
    : (message.split('\n')[0] ?? '')
}

/** Parses YAML 1.2, which includes JSON. Fails with the first error only, because later errors mostly follow from it. */
export const readYaml = (source: string): E.Either<FileProblem, ReadYaml> => {
  const lines = new LineCounter()
  const document = parseDocument(source, { lineCounter: lines, prettyErrors: false })
  const [first] = document.errors
  if (first !== undefined) return E.left({ line: lines.linePos(first.pos[0]).line, message: messageOf(first, source) })
  try {
    return E.right({
      value: document.toJS(),
      contents: document.contents,
      lineAt: (path) => lineIn(document, lines, path),
      lineOfOffset: (offset) => lines.linePos(offset).line,
    })
  } catch {
    // A few lines of YAML aliases can expand to gigabytes.
    return E.left({ line: 1, message: 'there are too many aliases (*name), or one that leads nowhere' })
  }
}
