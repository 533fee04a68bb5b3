import { gapNotes } from '../gap-notes.ts'
import { secondText } from '../findings/texts.ts'
import { clockNotes } from '../format.ts'
import type { Algorithm } from '../keys/algorithms.ts'
import { resetNotes } from '../open/resets.ts'
import type { Inventory, InventoryKey } from './inventory.ts'

/** RSA and EC keys can serve several primitives, and all keys of an algorithm share one algorithm entry. */
const PRIMITIVES: Readonly<Record<Algorithm['family'], string>> = {
  AES: 'block-cipher',
  '3DES': 'block-cipher',
  HMAC: 'mac',
  RSA: 'other',
  EC: 'other',
  Ed25519: 'signature',
  'ML-DSA': 'signature',
  'ML-KEM': 'kem',
}

/** Maps KMS key states to the key states of NIST SP 800-57. */
const STATES: Readonly<Record<string, string>> = {
  Enabled: 'active',
  PendingImport: 'pre-activation',
  Disabled: 'suspended',
  Unavailable: 'suspended',
  PendingDeletion: 'deactivated',
  PendingReplicaDeletion: 'deactivated',
}

const algorithmRef = ({ name }: Algorithm): string => `algorithm/${name}`

const propertiesOf = (values: Readonly<Record<string, string | number | boolean | undefined>>) =>
  Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : [{ name: `hsmlab:${name}`, value: String(value) }],
  )

const algorithmComponent = (algorithm: Algorithm) => {
  const { name, family, bits, curve, nistCategory, isQuantumVulnerable } = algorithm
  return {
    type: 'cryptographic-asset',
    'bom-ref': algorithmRef(algorithm),
    name,
    cryptoProperties: {
      assetType: 'algorithm',
      algorithmProperties: {
        primitive: PRIMITIVES[family],
        parameterSetIdentifier: family.startsWith('ML-') ? name.slice(family.length + 1) : String(bits),
        curve,
        nistQuantumSecurityLevel: nistCategory,
      },
    },
    properties: propertiesOf({ 'quantum-vulnerable': isQuantumVulnerable }),
  }
}

const keyComponent = (key: InventoryKey) => ({
  type: 'cryptographic-asset',
  'bom-ref': key.id,
  name: key.name,
  cryptoProperties: {
    assetType: 'related-crypto-material',
    relatedCryptoMaterialProperties: {
      type: key.type,
      id: key.key,
      state: STATES[key.state],
      algorithmRef: algorithmRef(key.algorithm),
      creationDate: secondText(key.createdAtMicros),
      size: key.algorithm.bits,
      securedBy: { mechanism: key.clusterId === undefined ? 'KMS' : 'HSM' },
    },
  },
  properties: propertiesOf({
    service: key.service,
    cluster: key.clusterId,
    owner: key.owner,
    origin: key.origin,
    uses: key.uses.join(' '),
    'age-days': key.ageDays,
    'last-use': key.lastUse === undefined ? (key.hasAllUses ? 'never' : 'unknown') : secondText(key.lastUse.atMicros),
    'quantum-vulnerable': key.algorithm.isQuantumVulnerable,
  }),
})

/** The inventory as a CycloneDX 1.6 bill of materials. It contains no key material. `uuid` identifies the document. */
export const inventoryCycloneDx = (
  { atMicros, aheadMicros, resets, gaps, keys, broken }: Inventory,
  { version, uuid }: Readonly<{ version: string; uuid: string }>,
): object => {
  const algorithms = [...new Map(keys.map(({ algorithm }) => [algorithm.name, algorithm])).values()]
  const properties = [
    ...clockNotes({ aheadMicros }).map((value) => ({ name: 'hsmlab:clock', value })),
    ...resetNotes({ resets }).map((value) => ({ name: 'hsmlab:resets', value })),
    ...gapNotes({ gaps }).map((value) => ({ name: 'hsmlab:gap', value })),
  ]
  return {
    $schema: 'http://cyclonedx.org/schema/bom-1.6.schema.json',
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    serialNumber: `urn:uuid:${uuid}`,
    version: 1,
    metadata: {
      timestamp: secondText(atMicros),
      tools: { components: [{ type: 'application', name: 'hsmlab', version }] },
      ...(properties.length > 0 && { properties }),
    },
    components: [...algorithms.map(algorithmComponent), ...keys.map(keyComponent)],
    dependencies: [
      ...algorithms.map((algorithm) => ({ ref: algorithmRef(algorithm) })),
      ...keys.map(({ id, algorithm }) => ({ ref: id, dependsOn: [algorithmRef(algorithm)] })),
    ],
    compositions: [{ aggregate: broken.length === 0 ? 'complete' : 'incomplete' }],
  }
}
