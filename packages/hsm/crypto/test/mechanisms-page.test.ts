import { readFileSync } from 'node:fs'
import test from 'ava'
import { type MechanismFacts, MECHANISMS } from '../src/index.ts'
import type { KeySizes } from '../src/mechanisms.ts'

/** The table rows of docs/reference/mechanisms.md, without alignment spaces. */
const page = readFileSync(new URL('../../../../docs/reference/mechanisms.md', import.meta.url), 'utf8')
const rows = page
  .split('\n')
  .filter((line) => line.startsWith('| `CKM_'))
  .map((line) => line.replaceAll(/ +/g, ' ').trim())

const sizesText = ({ min, max, step, unit }: KeySizes): string => {
  if (max === 0) return '–'
  if (min === max) return `${min} ${unit}`
  return `${min}–${max} ${unit}${step === 1 ? '' : `, steps of ${step}`}`
}

const keysText = (keyTypes: MechanismFacts['keyTypes']): string =>
  keyTypes.length === 0 ? '–' : keyTypes.map((type) => type.replace(/^CKK_(CLOUDHSM_)?/, '')).join(', ')

const functionsText = ({ functions, refusedInFips }: MechanismFacts): string => {
  if (functions.length === 0) return 'listed, and refused'
  return functions.map((name) => (refusedInFips.includes(name) ? `${name}\\*` : name)).join(', ')
}

const rowOf = (facts: MechanismFacts): string => {
  const { name, type, keyTypes, sizes, parts, limitBytes, place } = facts
  const number = `0x${type.toString(16).padStart(8, '0')}`
  const limit = limitBytes?.toLocaleString('en-US') ?? '–'
  const inParts = facts.algorithm === 'key-generation' ? '–' : parts
  const cells = [
    `\`${name}\``,
    number,
    keysText(keyTypes),
    sizesText(sizes),
    functionsText(facts),
    inParts,
    limit,
    place,
  ]
  return `| ${cells.join(' | ')} |`
}

test('docs/reference/mechanisms.md matches the mechanism table', (t) => {
  t.deepEqual(rows, MECHANISMS.map(rowOf))
})
