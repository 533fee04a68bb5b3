import { fc, testProp } from '@fast-check/ava'
import * as E from 'fp-ts/lib/Either.js'
import { attributesOf } from '../../src/cloudhsm/key/attributes.ts'
import { filterOf } from '../../src/cloudhsm/key/filter.ts'
import { complete } from '../../src/cloudhsm/parse/complete.ts'
import { parseArguments } from '../../src/cloudhsm/parse/parse-arguments.ts'
import { splitLine } from '../../src/cloudhsm/parse/split-line.ts'
import { CLI_COMMANDS } from '../../src/cloudhsm/table.ts'

const known = CLI_COMMANDS.flatMap(({ path, options }) => [...path, ...options.map(({ name }) => `--${name}`)])
const odd = [
  '',
  '-',
  '--',
  '---',
  '--=',
  '--__proto__',
  '--constructor',
  '-h',
  'help',
  '--no-password',
  '--role=',
  '-abc',
]
const word = fc.oneof(fc.constantFrom(...known), fc.constantFrom(...odd), fc.string())
const command = fc.constantFrom(...CLI_COMMANDS).map(({ path }) => path)

testProp(
  'any arguments parse to a command, or to help or an error that ends with a newline',
  [fc.oneof(fc.constant([]), command), fc.array(word)],
  (t, path, args) => {
    const parsed = parseArguments('cloudhsm-cli', [...path, ...args])
    t.true(parsed._tag === 'run' || parsed.text.endsWith('\n'))
  },
  { numRuns: 500 },
)

testProp(
  'any quoted arguments are split back into the same arguments',
  [fc.array(fc.string({ unit: 'grapheme' }))],
  (t, args) => {
    const typed = args.map((text) => `'${text.replaceAll("'", `'\\''`)}'`).join(' ')
    t.deepEqual(splitLine(typed), E.right(args))
  },
)

testProp(
  'any line can be completed',
  [
    fc.oneof(
      fc.string(),
      fc.array(word).map((args) => args.join(' ')),
    ),
  ],
  (t, line) => {
    const [matches, part] = complete(line)
    t.true(line.endsWith(part) && matches.every((match) => match.startsWith(part)))
  },
)

testProp('any text is either parsed or rejected as a filter or as attributes', [fc.array(word)], (t, terms) => {
  t.true(['Left', 'Right'].includes(filterOf(terms)._tag) && ['Left', 'Right'].includes(attributesOf(terms)._tag))
})
