import test from 'ava'
import { fc, testProp } from '@fast-check/ava'
import {
  type CryptoEngine,
  type CryptoResult,
  type KeyMaterial,
  type MechanismFacts,
  MECHANISMS,
  type OpenKey,
} from '@hsmlab/crypto'
import { nobleEngine } from '@hsmlab/crypto/noble'
import { opensslEngine, systemRandom } from '../../src/index.ts'
import { bytes, materialFor, parameterFor } from './mechanism-arbitraries.ts'

const openssl = opensslEngine()
const noble = nobleEngine({ random: systemRandom })
test.after.always(() => openssl.close())

const opened = (engine: CryptoEngine, material: KeyMaterial): OpenKey => {
  const key = engine.open(material)
  if (key._tag === 'Left') throw new Error(key.left._tag)
  return key.right
}

type Result = CryptoResult | Promise<CryptoResult>
/** The result bytes or the error code, in a comparable form. */
const outcome = async (result: Result): Promise<string> => {
  const settled = await result
  return settled._tag === 'Left' ? settled.left._tag : Buffer.from(settled.right).toString('hex')
}
const isCode = (text: string): boolean => text.startsWith('CKR_')

type Keys = Readonly<{ engine: CryptoEngine; privateKey: OpenKey; publicKey: OpenKey }>
type Step = (keys: Keys, input: Uint8Array) => Result

/** Algorithms that are always randomized. For deterministic mechanisms, both engines must give the same bytes. */
const CHANCE: ReadonlySet<MechanismFacts['algorithm']> = new Set([
  'ecdsa',
  'rsa-pss',
  'rsa-oaep',
  'rsa-aes-wrap',
  'aes-gcm-with-iv',
  'ml-dsa',
  'ml-dsa-mu',
])
const isFixed = ({ algorithm }: MechanismFacts, isSignature: boolean): boolean =>
  !CHANCE.has(algorithm) && (algorithm !== 'rsa-pkcs1' || isSignature)

/** Run counts that give each mechanism about the same time. noble's RSA and ML-DSA take tens of milliseconds. */
const runsOf = ({ keyTypes }: MechanismFacts): number => {
  if (keyTypes.includes('CKK_RSA') || keyTypes.includes('CKK_CLOUDHSM_ML_DSA')) return 6
  return keyTypes.includes('CKK_EC') ? 15 : 150
}

for (const facts of MECHANISMS) {
  const { name, type, functions } = facts
  if (facts.algorithm === 'key-generation' || facts.algorithm === 'digest') continue
  testProp(
    `${name}: both engines give equal or interoperable results, and the same errors`,
    [materialFor(facts), parameterFor(facts), fc.oneof(bytes(100), bytes(64, 64)), fc.integer({ min: 0, max: 300 })],
    async (t, material, parameter, input, length) => {
      const mechanism = { type, parameter }
      const publicMaterial = openssl.publicHalf(material)
      t.deepEqual(noble.publicHalf(material), publicMaterial)
      const [one, other] = [openssl, noble].map((engine): Keys => ({
        engine,
        privateKey: opened(engine, material),
        publicKey: opened(engine, publicMaterial ?? material),
      })) as [Keys, Keys]

      const compare = async (forth: Step, back: Step, isSignature = false): Promise<void> => {
        const outputs = await Promise.all([one, other].map((keys) => outcome(forth(keys, input))))
        const [ours, theirs] = outputs as [string, string]
        if (isFixed(facts, isSignature) || isCode(ours) || isCode(theirs)) t.is(ours, theirs)
        for (const from of isCode(ours) ? [] : outputs) {
          const undone = await outcome(back(one, Buffer.from(from, 'hex')))
          t.is(undone, isSignature ? '' : Buffer.from(input).toString('hex').padStart(undone.length, '0'))
          t.is(await outcome(back(other, Buffer.from(from, 'hex'))), undone)
        }
        t.is(await outcome(back(one, input)), await outcome(back(other, input)))
      }

      if (functions.includes('sign')) {
        const sign: Step = ({ engine, privateKey }, message) => engine.sign(privateKey, mechanism, message)
        const verify: Step = ({ engine, publicKey }, signature) => engine.verify(publicKey, mechanism, input, signature)
        await compare(sign, verify, true)
      }
      if (functions.includes('encrypt')) {
        await compare(
          ({ engine, publicKey }, plaintext) => engine.encrypt(publicKey, mechanism, plaintext),
          ({ engine, privateKey }, ciphertext) => engine.decrypt(privateKey, mechanism, ciphertext),
        )
      }
      if (functions.includes('wrap')) {
        await compare(
          ({ engine, publicKey }, payload) => engine.wrap(publicKey, mechanism, payload),
          ({ engine, privateKey }, wrapped) => engine.unwrap(privateKey, mechanism, wrapped),
        )
      }
      if (functions.includes('derive')) {
        const [ours, theirs] = [one, other].map(({ engine, privateKey }) =>
          engine.derive(privateKey, mechanism, length),
        )
        t.is(await outcome(ours!), await outcome(theirs!))
      }
    },
    { numRuns: runsOf(facts) },
  )
}
