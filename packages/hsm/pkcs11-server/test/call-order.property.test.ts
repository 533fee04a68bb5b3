import { fc, testProp } from '@fast-check/ava'
import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { CKM, type CkrName } from '@hsmlab/pkcs11'
import type { Reply } from '../src/call-result.ts'
import type { CallMechanism } from '../src/call-mechanism.ts'
import type { CryptokiConnection } from '../src/index.ts'
import type { Room } from '../src/output.ts'
import { done, generateAes, generateEc, plain, program, READ_WRITE, ROOM, SLOT } from './support/program.ts'

/** Checks calls in random order against the operation life cycle of PKCS#11 v2.40 §5.2 and §5.8 to §5.12. */
const FAMILIES = ['Digest', 'Sign', 'Verify', 'Encrypt', 'Decrypt', 'FindObjects'] as const
type Family = (typeof FAMILIES)[number]
const CALLS = ['begin in parts', 'begin whole', 'cancel', 'whole', 'update', 'final'] as const
const ROOMS = { none: undefined, small: 1, enough: ROOM } as const

type Step = Readonly<{
  session: 0 | 1
  family: Family
  call: (typeof CALLS)[number]
  room: keyof typeof ROOMS
}>

/** An active operation. `inParts` is true for a multi-part mechanism, and `parts` counts the parts so far. */
type Active = Readonly<{ inParts: boolean; parts: number }>
type Outcome = 'nothing' | 'bytes' | 'length' | CkrName
/** The expected result of a call, and the operation's state afterwards. */
type Expected = readonly [Outcome, Active | undefined]

const isCipher = (family: Family): boolean => family === 'Encrypt' || family === 'Decrypt'
/** A verification returns only a code. A call whose output buffer is too small changes nothing. */
const output = (family: Family, room: Step['room'], active: Active): Expected => {
  if (family === 'Verify') return ['nothing', undefined]
  return room === 'enough' ? ['bytes', undefined] : ['length', active]
}

const finalOf = ({ family, room }: Step, active: Active): Expected => {
  // A padded ciphertext has at least one block. The test's signature covers one message, so other combinations of parts fail.
  if (family === 'Decrypt' && active.parts === 0 && room !== 'none') return ['CKR_ENCRYPTED_DATA_LEN_RANGE', undefined]
  if (family === 'Verify' && active.parts !== 1) return ['CKR_SIGNATURE_INVALID', undefined]
  return output(family, room, active)
}

const expected = (step: Step, active: Active | undefined): Expected => {
  const { family, call, room } = step
  if (call === 'cancel') return [active === undefined ? 'CKR_ARGUMENTS_BAD' : 'nothing', undefined]
  if (call === 'begin in parts' || call === 'begin whole') {
    const begun = { inParts: call === 'begin in parts' || family === 'Digest', parts: 0 }
    return active === undefined ? ['nothing', begun] : ['CKR_OPERATION_ACTIVE', active]
  }
  if (active === undefined) return ['CKR_OPERATION_NOT_INITIALIZED', undefined]
  if (call === 'whole') return active.parts > 0 ? ['CKR_OPERATION_ACTIVE', undefined] : output(family, room, active)
  if (!active.inParts) return ['CKR_MECHANISM_INVALID', undefined]
  if (call === 'final') return finalOf(step, active)
  const added = { ...active, parts: active.parts + 1 }
  if (!isCipher(family)) return ['nothing', added]
  return room === 'enough' ? ['bytes', added] : ['length', active]
}

/** A search has no parts and no output buffer, only Init, Find and Final. */
const expectedOfSearch = ({ call }: Step, active: Active | undefined): Expected => {
  if (call === 'begin in parts' || call === 'begin whole') {
    return active === undefined ? ['nothing', { inParts: false, parts: 0 }] : ['CKR_OPERATION_ACTIVE', active]
  }
  if (active === undefined) return ['CKR_OPERATION_NOT_INITIALIZED', undefined]
  return call === 'final' || call === 'cancel' ? ['nothing', undefined] : ['nothing', active]
}

const message = Uint8Array.from({ length: 20 }, (_, i) => i)
const iv: CallMechanism['parameter'] = { _tag: 'iv', iv: new Uint8Array(16) }
const gcm: CallMechanism['parameter'] = { _tag: 'gcm', iv: new Uint8Array(12).fill(1), aad: message, tagBits: 128 }
const CBC_PAD: CallMechanism = { type: CKM.CKM_AES_CBC_PAD, parameter: iv }
const GCM: CallMechanism = { type: CKM.CKM_AES_GCM, parameter: gcm }
const ECDSA = plain(CKM.CKM_ECDSA)
const ECDSA_SHA256 = plain(CKM.CKM_ECDSA_SHA256)

/** A multi-part and a single-part mechanism, each with suitable inputs. */
type Fixture = Readonly<{
  mechanisms: Readonly<Record<Exclude<Family, 'FindObjects'>, readonly [inParts: CallMechanism, whole: CallMechanism]>>
  keys: Readonly<Record<Exclude<Family, 'FindObjects'>, number>>
  signatures: readonly [Uint8Array, Uint8Array]
  ciphertexts: readonly [Uint8Array, Uint8Array]
}>

const setUp = async (t: ExecutionContext, p11: CryptokiConnection, session: number): Promise<Fixture> => {
  const { publicKey, privateKey } = await generateEc(t, p11, session)
  const aes = await generateAes(t, p11, session)
  const signed = async (mechanism: CallMechanism) => {
    await done(t, p11.C_SignInit(session, mechanism, privateKey))
    return (await done(t, p11.C_Sign(session, message, ROOM))) as Uint8Array
  }
  const encrypted = async (mechanism: CallMechanism) => {
    await done(t, p11.C_EncryptInit(session, mechanism, aes))
    return (await done(t, p11.C_Encrypt(session, message, ROOM))) as Uint8Array
  }
  return {
    mechanisms: {
      Digest: [plain(CKM.CKM_SHA256), plain(CKM.CKM_SHA256)],
      Sign: [ECDSA_SHA256, ECDSA],
      Verify: [ECDSA_SHA256, ECDSA],
      Encrypt: [CBC_PAD, GCM],
      Decrypt: [CBC_PAD, GCM],
    },
    keys: { Digest: 0, Sign: privateKey, Verify: publicKey, Encrypt: aes, Decrypt: aes },
    signatures: [await signed(ECDSA_SHA256), await signed(ECDSA)],
    ciphertexts: [await encrypted(CBC_PAD), await encrypted(GCM)],
  }
}

const search = (p11: CryptokiConnection, session: number, { call }: Step): Reply<unknown> => {
  if (call === 'begin in parts' || call === 'begin whole') return p11.C_FindObjectsInit(session, [])
  return call === 'final' || call === 'cancel' ? p11.C_FindObjectsFinal(session) : p11.C_FindObjects(session, 1)
}

/** Makes the call. `inParts` selects which of the fixture's inputs the active operation needs. */
const make = (
  p11: CryptokiConnection,
  session: number,
  step: Step,
  inParts: boolean,
  fixture: Fixture,
): Reply<unknown> => {
  const { family, call } = step
  if (family === 'FindObjects') return search(p11, session, step)
  const room: Room = ROOMS[step.room]
  const which = inParts ? 0 : 1
  if (call === 'cancel') return p11[`C_${family}Init`](session, undefined, 0)
  if (call === 'begin in parts' || call === 'begin whole') {
    const mechanism = fixture.mechanisms[family][call === 'begin in parts' ? 0 : 1]
    return p11[`C_${family}Init`](session, mechanism, fixture.keys[family])
  }
  const input = family === 'Decrypt' ? fixture.ciphertexts[which] : message
  if (family === 'Verify') {
    const signature = fixture.signatures[which]
    if (call === 'whole') return p11.C_Verify(session, input, signature)
    return call === 'update' ? p11.C_VerifyUpdate(session, input) : p11.C_VerifyFinal(session, signature)
  }
  if (call === 'whole') return p11[`C_${family}`](session, input, room)
  return call === 'update' ? p11[`C_${family}Update`](session, input, room) : p11[`C_${family}Final`](session, room)
}

const outcomeOf = (answer: E.Either<Readonly<{ _tag: CkrName }>, unknown>): Outcome => {
  if (E.isLeft(answer)) return answer.left._tag
  if (answer.right instanceof Uint8Array) return 'bytes'
  return typeof answer.right === 'number' ? 'length' : 'nothing'
}

const step: fc.Arbitrary<Step> = fc.record({
  session: fc.constantFrom(0, 1),
  family: fc.constantFrom(...FAMILIES),
  call: fc.constantFrom(...CALLS),
  room: fc.constantFrom('none', 'small', 'enough', 'enough'),
})
/** Long runs within one family reach states that a mix of all families rarely reaches. */
const steps = fc.oneof(
  fc.array(step, { minLength: 1, maxLength: 120, size: 'max' }),
  fc.constantFrom(...FAMILIES).chain((family) =>
    fc.array(
      step.map((each) => ({ ...each, family })),
      { minLength: 1, maxLength: 60, size: 'max' },
    ),
  ),
)

testProp(
  "in any order of calls, each result follows from its operation's state, and other operations are unaffected",
  [steps],
  async (t, all) => {
    const { p11, session } = await program(t)
    const fixture = await setUp(t, p11, session)
    const sessions = [session, await done(t, p11.C_OpenSession(SLOT, READ_WRITE))] as const
    const active = new Map<string, Active | undefined>()
    for (const [index, each] of all.entries()) {
      const name = `${each.session} ${each.family}`
      const before = active.get(name)
      const [outcome, after] = each.family === 'FindObjects' ? expectedOfSearch(each, before) : expected(each, before)
      const answer = await make(p11, sessions[each.session], each, before?.inParts ?? true, fixture)
      t.is(outcomeOf(answer), outcome, `step ${index}: ${JSON.stringify(each)} after ${JSON.stringify(before)}`)
      active.set(name, after)
    }
  },
  { numRuns: 150 },
)
