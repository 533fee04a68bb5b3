import * as E from 'fp-ts/lib/Either.js'
import type { Application } from '@hsmlab/client'
import { HASHES, lengthRange, type MechanismFacts, signatureLengthRange } from '@hsmlab/crypto'
import type { Mechanism } from '@hsmlab/pkcs11'
import { type CallResult, DONE, type Reply } from '../call-result.ts'
import type { Output, Room } from '../output.ts'
import { BEGUN_IN_PARTS, onlyInOnePart } from '../refusals.ts'
import type { KeyObject } from '../session/object-table.ts'
import type { HashEngine } from '../settings.ts'
import { createMessageParts, type MessageParts } from './message-parts.ts'
import type { SignOperation, VerifyOperation } from './operation.ts'
import {
  digestCall,
  type MessageRule,
  messageRule,
  type SignatureCall,
  signatureLength,
  wholeCall,
} from './signature.ts'

/** The inputs of an operation on a key. */
export type KeyOperation = Readonly<{
  application: Application
  engine: HashEngine
  key: KeyObject
  mechanism: Mechanism
  /** The HSM generates the IV of an encryption and returns it in the program's parameter. */
  makesIv: boolean
  /** See `CallMechanism`. */
  takesDigest?: true | undefined
  facts: MechanismFacts
}>

type MultiPartInput = Readonly<{
  /** True once a part has been added. */
  begun: () => boolean
  add: (part: Uint8Array) => CallResult<void>
  /** Builds the single HSM call for the whole message. */
  call: () => CallResult<SignatureCall>
}>

/** Collects the parts of a message to sign or verify. */
const partsOf = ({ engine, mechanism, facts }: KeyOperation, rule: MessageRule): MultiPartInput => {
  let parts: MessageParts | undefined
  const all = (): MessageParts => {
    parts ??= createMessageParts(engine, rule.hash, rule.wholeMax)
    return parts
  }
  return {
    begun: () => parts !== undefined,
    add: (part) => {
      if (!rule.inParts) return onlyInOnePart(facts.name)
      if (isTooLong(rule, all().length() + part.length)) return tooLong(rule, all().length() + part.length)
      all().add(part)
      return DONE
    },
    call: () => {
      if (!rule.inParts) return onlyInOnePart(facts.name)
      const message = all().message()
      return message._tag === 'digest'
        ? E.right(digestCall(mechanism, message.bytes))
        : wholeCall(engine, mechanism, rule, message.bytes)
    },
  }
}

const isTooLong = ({ limitBytes }: MessageRule, length: number): boolean =>
  limitBytes !== undefined && length > limitBytes

const tooLong = ({ limitBytes }: MessageRule, length: number): CallResult<never> =>
  lengthRange('sign', length, `at most ${limitBytes} bytes`)

/** Builds the HSM call for the input of C_Sign or C_Verify. */
const callFor = (
  { engine, mechanism, takesDigest }: KeyOperation,
  rule: MessageRule,
  input: Uint8Array,
): CallResult<SignatureCall> => {
  if (takesDigest !== true) return wholeCall(engine, mechanism, rule, input)
  return rule.hash !== undefined && input.length === HASHES[rule.hash].bytes
    ? E.right(digestCall(mechanism, input))
    : lengthRange('sign', input.length, "the length of the mechanism's hash")
}

/** A signature's length is known in advance, so the HSM signs only once, when the buffer is large enough. */
export const signOperation = (operation: KeyOperation): SignOperation => {
  const { application, key, mechanism, facts } = operation
  const length = signatureLength(facts, key.shape)
  const rule = messageRule(facts, mechanism)
  const parts = partsOf(operation, rule)

  const sign = (call: CallResult<SignatureCall>): Reply<Output> =>
    E.isLeft(call) ? call : application.sign(key.handle, call.right.mechanism, call.right.input)
  const lacksRoom = (room: Room): boolean => room === undefined || room < length

  return {
    whole: (message, room) => {
      if (parts.begun()) return BEGUN_IN_PARTS
      if (isTooLong(rule, message.length)) return tooLong(rule, message.length)
      return lacksRoom(room) ? E.right(length) : sign(callFor(operation, rule, message))
    },
    update: parts.add,
    final: (room) => (rule.inParts && lacksRoom(room) ? E.right(length) : sign(parts.call())),
  }
}

export const verifyOperation = (operation: KeyOperation): VerifyOperation => {
  const { application, key, mechanism, facts } = operation
  const length = signatureLength(facts, key.shape)
  const rule = messageRule(facts, mechanism)
  const parts = partsOf(operation, rule)

  const verify = (call: CallResult<SignatureCall>, signature: Uint8Array): Reply<void> => {
    if (E.isLeft(call)) return call
    if (signature.length !== length) return signatureLengthRange(signature.length, length)
    return application.verify(key.handle, call.right.mechanism, call.right.input, signature)
  }

  return {
    whole: (message, signature) => {
      if (parts.begun()) return BEGUN_IN_PARTS
      if (isTooLong(rule, message.length)) return tooLong(rule, message.length)
      return verify(callFor(operation, rule, message), signature)
    },
    update: parts.add,
    final: (signature) => verify(parts.call(), signature),
  }
}
