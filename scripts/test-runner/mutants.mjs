import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { parseSync } from 'oxc-parser'

/** Finds the places in a source where a bug can be planted, and puts bugs behind switches. */

const SWAPS = { '&&': '||', '||': '&&', '<': '<=', '<=': '<', '>': '>=', '>=': '>' }

const leaves = (node) =>
  node?.type === 'BlockStatement' ? leaves(node.body.at(-1)) : /^(Return|Throw)/.test(node?.type)

/** Yields [kind, expression, replacement]. Skips the expressions inside a template, which only choose words. */
function* changesIn(node, code) {
  if (typeof node !== 'object' || node === null || node.type === 'TemplateLiteral') return
  const { type, test, left, right, operator, expression } = node
  if (type === 'IfStatement' && leaves(node.consequent)) yield ['drop guard', test, 'false']
  if (type === 'IfStatement' || type === 'ConditionalExpression') yield ['negate', test, `!(${code(test)})`]
  if (operator in SWAPS)
    yield [`${operator} to ${SWAPS[operator]}`, node, `(${code(left)}) ${SWAPS[operator]} (${code(right)})`]
  if (type === 'ExpressionStatement' && expression.type === 'AwaitExpression')
    yield ['drop await', expression.argument, 'undefined']
  for (const child of Object.values(node)) yield* changesIn(child, code)
}

/** All possible bugs of a file. The seed decides their `rank`, and so which of them are drawn. */
export const mutantsOf = (file, seed) => {
  const text = readFileSync(file, 'utf8')
  const code = ({ start, end }) => text.slice(start, end)
  return [...changesIn(parseSync(file, text).program, code)].map(([kind, { start, end }, replacement]) => {
    const rank = createHash('sha256').update(`${seed} ${file} ${start} ${end} ${kind}`).digest('hex')
    const excerpt = code({ start, end }).replaceAll(/\s+/g, ' ').slice(0, 90)
    const title = `${file}:${text.slice(0, start).split('\n').length}  ${kind}: ${excerpt}`
    return { file, start, end, replacement, rank, title }
  })
}

/** The text of a file, in which each of its `mutants` is chosen by a call of `isMutant`. */
export const withSwitches = (file, mutants) =>
  mutants
    .toSorted((a, b) => a.end - b.end)
    .flatMap(({ id, start, end, replacement }) => [
      [start, `(isMutant(${id}) ? (${replacement}) : (`],
      [end, '))'],
    ])
    .toSorted(([a], [b]) => b - a)
    .reduce((text, [at, insert]) => text.slice(0, at) + insert + text.slice(at), readFileSync(file, 'utf8'))
