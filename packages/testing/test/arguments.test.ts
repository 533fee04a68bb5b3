import { generateKeyPairSync } from 'node:crypto'
import test from 'ava'
import { type Client, HsmError } from '@hsmlab/node-client'
import { type KeyOperations, namedMethods, type NamedMethods, type StoredKey } from '@hsmlab/node-client/for-kits'
import { hsmClient } from '../src/hsm-client.ts'
import { staleKeys } from '../src/stale-keys.ts'
import type { FaultRequest, TestCluster } from '../src/test-cluster.ts'

/** Calls every method of both clients with right and wrong arguments, and records the requests that would go to the HSM. */

type Arguments = ReadonlyArray<unknown>
type Methods = Record<string, (...args: Arguments) => Promise<unknown>>

const SECRET = 'a-secret-text'
const { n = '' } = generateKeyPairSync('rsa', { modulusLength: 512 }).publicKey.export({ format: 'jwk' })
const KEY = { handle: 7, attributes: { CKA_MODULUS: n, CKA_PUBLIC_EXPONENT: 'AQAB' } }
const BYTES = Uint8Array.from({ length: 32 }, (_, index) => index + 1)
const OF_KEY = { label: 'a', id: BYTES, token: false, extractable: false, usages: ['sign'] }
const [FILTER, P1363] = [{ type: 'secret', id: BYTES }, { dsaEncoding: 'ieee-p1363' }]

/** The arguments of each method, and a value for each of its options. */
const CALLS: Record<keyof NamedMethods<StoredKey>, readonly [Arguments, Record<string, unknown>]> = {
  generateKey: [['AES-256'], OF_KEY],
  generateKeyPair: [['RSA-2048'], OF_KEY],
  findKeys: [['label'], FILTER],
  listKeys: [[], FILTER],
  getPublicKey: [[KEY], {}],
  deleteKey: [[KEY], {}],
  sign: [[KEY, 'ECDSA-SHA256', BYTES], P1363],
  verify: [[KEY, 'ECDSA-SHA256', BYTES, BYTES], P1363],
  signDigest: [[KEY, 'ECDSA-SHA256', BYTES], P1363],
  verifyDigest: [[KEY, 'ECDSA', BYTES, BYTES], P1363],
  encrypt: [[KEY, 'AES-GCM', BYTES], { aad: BYTES }],
  decrypt: [[KEY, 'AES-GCM', BYTES], { aad: BYTES }],
  wrapKey: [[KEY, 'AES-KW', KEY], {}],
  unwrapKey: [[KEY, 'AES-KW', BYTES, 'AES'], OF_KEY],
}

const RESPONSES: Record<string, unknown> = {
  generateKey: KEY,
  unwrapKey: KEY,
  generateKeyPair: { publicKey: KEY, privateKey: KEY },
  findKeys: [],
}

const OPERATIONS = [...Object.keys(CALLS), 'getKey', 'destroyKey']

type Send = (method: string, args: Arguments) => Promise<unknown>
const CLIENTS: Record<string, (send: Send) => object> = {
  login: (send) => hsmClient(send, staleKeys()),
  connect: (send) =>
    namedMethods(
      Object.fromEntries(
        OPERATIONS.map((name) => [name, (...args: Arguments) => send(name, args)]),
      ) as unknown as KeyOperations<StoredKey>,
    ),
}

/** Each view covers the middle of a larger buffer. */
const VIEWS: ReadonlyArray<(buffer: ArrayBuffer) => unknown> = [
  (buffer) => Buffer.from(buffer, 8, 32),
  (buffer) => new Uint16Array(buffer, 8, 16),
  (buffer) => new Float64Array(buffer, 8, 4),
  (buffer) => new DataView(buffer, 8, 32),
  (buffer) => buffer.slice(8, 40),
]

for (const [client, open] of Object.entries(CLIENTS)) {
  /** `meanwhile` runs as soon as the method has returned its promise. */
  const observe = async (name: string, args: Arguments, meanwhile = () => {}) => {
    const requests: unknown[] = []
    const hsm = open(async (method, values) => {
      requests.push([method, values])
      return RESPONSES[method] ?? BYTES
    }) as Methods
    const outcome = hsm[name]!(...args).then(
      (result) => ({ result, error: undefined }),
      (error: Error) => ({ error }),
    )
    meanwhile()
    return { ...(await outcome), requests }
  }

  for (const [name, [args, options]] of Object.entries(CALLS)) {
    const hasOptions = Object.keys(options).length > 0

    test(`${client}: ${name} copies its bytes when it is called, from any view`, async (t) => {
      const expected = await observe(name, hasOptions ? [...args, options] : args)
      t.is(expected.error, undefined)
      for (const view of VIEWS) {
        const memory = new Uint8Array(48).fill(0xff)
        memory.set(BYTES, 8)
        const replaced = (value: unknown) => (value === BYTES ? view(memory.buffer) : value)
        const own = Object.fromEntries(Object.entries(options).map(([option, value]) => [option, replaced(value)]))
        t.deepEqual(
          await observe(name, [...args.map(replaced), hasOptions ? own : undefined], () => void memory.fill(0)),
          expected,
        )
      }
    })

    test(`${client}: ${name} accepts options that repeat its arguments, and refuses those that contradict them`, async (t) => {
      const expected = await observe(name, [...args, options])
      t.is(expected.error, undefined)
      const usage = (await observe(name, [...args, true])).error?.message ?? ''
      const parameters = /Usage: \w+\(([^{)]*)/.exec(usage)?.[1]?.match(/\w+/g) ?? []
      t.is(parameters.length, args.length)
      for (const [index, parameter] of parameters.entries()) {
        for (const repeated of [{ [parameter]: structuredClone(args[index]) }, { ownName: args[index] }])
          t.deepEqual(await observe(name, [...args, { ...options, ...repeated }]), expected)
        const { error, requests } = await observe(name, [...args, { [parameter]: SECRET }])
        t.deepEqual(
          [error?.message.split('.')[0], requests],
          [`The option ${parameter} differs from the argument ${parameter}`, []],
        )
      }
    })

    test(`${client}: ${name} uses each option, and sends nothing for a wrong argument`, async (t) => {
      const plain = await observe(name, args)
      const wrong: Arguments[] = [
        ...[SECRET, Buffer.from(SECRET), true, null, [], new Map(), { unknown: SECRET }].map((last) => [...args, last]),
        [...args, undefined, options],
        ...args.flatMap((_, index) =>
          [undefined, null, true, { name: 'AES-GCM' }].map((value) => args.with(index, value)),
        ),
        ...args.flatMap((each, index) =>
          typeof each === 'string' && each !== 'label' ? [args.with(index, SECRET)] : [],
        ),
      ]
      for (const [option, value] of Object.entries(options)) {
        t.notDeepEqual(await observe(name, [...args, { [option]: value }]), plain, option)
        t.deepEqual(await observe(name, [...args, { [option]: undefined }]), plain, option)
        wrong.push([...args, { [option]: 1 }], [...args, { [option]: null }], [...args, { [`${option}x`]: value }])
      }
      for (const given of wrong) {
        const { error, requests } = await observe(name, given)
        t.deepEqual([error?.name, requests], ['TypeError', []], JSON.stringify(given))
        t.true(
          Object.keys(options).every((option) => error?.message.includes(option)),
          error?.message,
        )
        t.false(error?.message.includes(SECRET))
      }
    })
  }

  test(`${client}: a value that would be ignored or misread is refused with its cause`, async (t) => {
    for (const [name, args, message] of [
      ['encrypt', [KEY, 'AES-GCM', 'a', { additionalData: 'a' }], /Did you mean aad\?/],
      ['encrypt', [KEY, 'RSA-OAEP-SHA256', 'a', { aad: 'a' }], /Only AES-GCM/],
      ['sign', [KEY, 'Ed25519', 'a', P1363], /Only ECDSA/],
      ['verify', [KEY, 'HMAC-SHA256', 'a', 'YQ=='], /Decode text/],
      ['signDigest', [KEY, 'ECDSA', '00'.repeat(16)], /Decode text/],
      ['signDigest', [KEY, 'ECDSA-SHA384', BYTES], /32 bytes, and not 48/],
      ['signDigest', [KEY, 'ECDSA', new Uint8Array(65)], /65 bytes, and not 20 to 64/],
      ['generateKey', ['AES-256', { id: 'orders' }], /hexadecimal/],
      ['generateKey', ['AES-256', { usages: ['wrap'] }], /wrap is not one of .*wrapKey/],
      ['generateKeyPair', ['P-256', { usages: ['wrapKey'] }], /one or more of sign, verify\./],
      ['findKeys', [{ label: 'orders' }], /Pass label as a string/],
    ] as const)
      t.regex((await observe(name, args)).error?.message ?? '', message)
  })

  test(`${client}: a method can be the callback of map`, async (t) => {
    t.deepEqual(await observe('deleteKey', [KEY, 0, [KEY]]), await observe('deleteKey', [KEY]))
  })
}

test("the kit's client has no unknown methods, and passes calls with PKCS#11's values on", async (t) => {
  const sent: unknown[] = []
  const hsm = hsmClient(async (method, args) => void sent.push([method, ...args]), staleKeys())
  t.is(Reflect.get(hsm, 'destroyObject'), undefined)
  const calls = [
    ['generateKey', { CKA_VALUE_LEN: 32 }, { mechanism: 1, tag: 0 }],
    ['findKeys', {}],
    ['findKeys', { attributes: { CKA_LABEL: '' } }],
    ['wrapKey', 1, { type: 1 }, 2],
    ['createUser', 'anna', 'crypto-user', BYTES],
  ] as const
  for (const [name, ...args] of calls) await (hsm as unknown as Methods)[name]!(...args)
  await (hsm satisfies Client)[Symbol.asyncDispose]()
  t.deepEqual(sent, [...calls, ['close']])
})

test("an HsmError is not an instance of a user's subclass", (t) => {
  class Retryable extends HsmError {}
  const [plain, own] = [new HsmError('CKR_DEVICE_ERROR', ''), new Retryable('CKR_DEVICE_ERROR', '')]
  t.deepEqual([plain instanceof Retryable, own instanceof Retryable, own instanceof HsmError], [false, true, true])
})

/** Only the compiler reads this function. */
export const typedFaults = async ({ inject }: TestCluster, text: string, name: FaultRequest['fault']) => {
  await inject({ fault: 'kill-az', zone: [text][0] })
  await inject({ fault: 'call', function: text, error: text, times: undefined })
  await inject({ fault: 'cut', places: text, from: [text], oneWay: true })
  await inject({ fault: name, zone: text })
  // @ts-expect-error: a misspelt parameter
  await inject({ fault: 'kill-az', zone: text, zoen: text })
  // @ts-expect-error: a missing parameter
  await inject({ fault: 'kill-az' })
  // @ts-expect-error: a parameter of another fault
  await inject({ fault: 'lose-login', zone: text })
  // @ts-expect-error: text for a number
  await inject({ fault: 'slow-hsm', place: text, millis: text })
}
