import { type MechanismFacts, MECHANISMS } from '@hsmlab/crypto'
import { markdownTable } from '../markdown.ts'

const INTRODUCTION = `# Mechanisms

hsmlab's HSMs support every mechanism that AWS lists for its PKCS #11 library.

- \\* marks a function that needs [a cluster in non-FIPS mode](../aws/clusters.md#choose-the-mode).
- **Sizes** are key sizes. **Parts** says whether multi-part operations are supported. **Limit** is the most data bytes in one call, or in all
  parts of a MAC. "client" means that the result is computed without an HSM, as in AWS's library.
- \`configure-pkcs11 --aes-key-wrap-mapping\` allows \`CKM_AES_KEY_WRAP\`, and \`--enable-ecdh-without-kdf\` allows \`CKM_ECDH1_DERIVE\` without a KDF in
  FIPS mode.
- C_GetMechanismList has CloudHSM's own number in place of \`CKM_SP800_108_COUNTER_KDF\`, and calls accept both. For a few mechanisms,
  C_GetMechanismInfo reports other sizes and functions than this table, as AWS's library does.`

const sizesText = ({ min, max, step, unit }: MechanismFacts['sizes']): string => {
  if (max === 0) return '–'
  if (min === max) return `${min} ${unit}`
  return `${min}–${max} ${unit}${step === 1 ? '' : `, steps of ${step}`}`
}

const functionsText = ({ functions, refusedInFips }: MechanismFacts): string =>
  functions.map((name) => (refusedInFips.includes(name) ? `${name}\\*` : name)).join(', ') || 'listed, and refused'

const rowOf = (facts: MechanismFacts): ReadonlyArray<string> => [
  `\`${facts.name}\``,
  `0x${facts.type.toString(16).padStart(8, '0')}`,
  facts.keyTypes.map((type) => type.replace(/^CKK_(CLOUDHSM_)?/, '')).join(', ') || '–',
  sizesText(facts.sizes),
  functionsText(facts),
  facts.algorithm === 'key-generation' ? '–' : facts.parts,
  facts.limitBytes?.toLocaleString('en-US') ?? '–',
  facts.place,
]

const HEADINGS = ['Mechanism', 'Number', 'Keys', 'Sizes', 'Functions', 'Parts', 'Limit', 'Computed in']

export default (): string => `${INTRODUCTION}\n\n${markdownTable(HEADINGS, MECHANISMS.map(rowOf))}`
