import type { KeyFunction } from '@hsmlab/client'
import type { MechanismInfo } from '@hsmlab/crypto'
import type { Rejection } from '@hsmlab/pkcs11'
import type { CallingProcess, ProgramIdentity, ProgramLoss } from '@hsmlab/ports'
import type { Reply } from './call-result.ts'
import type { Attribute, AttributeReadings, AttributeRoom } from './attribute.ts'
import type { CallMechanism } from './call-mechanism.ts'
import type { LibraryInfo, ListedSlot, SessionInfo, SlotInfo, TokenInfo } from './infos.ts'
import type { Output, Room, EncryptOutput } from './output.ts'
import type { KeyObject } from './session/object-table.ts'

type Template = ReadonlyArray<Attribute>
/** `undefined` cancels the operation (PKCS#11 v3.0 §5.8). */
type MaybeMechanism = CallMechanism | undefined

/**
 * The PKCS#11 v2.40 library of one program. It has the calls that CloudHSM's library supports ("Supported API operations for the PKCS #11
 * library"), without pointers and buffer sizes. Connections do not share sessions, logins, objects or operations. Calls run sequentially
 * within a session, and concurrently across sessions. The library does not read a byte argument after the call has completed. No call
 * throws or rejects.
 */
export interface CryptokiConnection {
  /** Sets the name under which the program's key uses are counted. Call it before C_Initialize. */
  readonly nameProgram: (program: ProgramIdentity) => void
  /**
   * Marks the session's next operation as the continuation of a message, so that it does not count as a new key use. The JCE provider sends
   * each part as a complete operation.
   */
  readonly markLaterPart: (session: number) => void
  readonly isInitialized: () => boolean
  readonly isLaterPart: (session: number) => boolean
  readonly state: CallingProcess['state']
  /** The last known state of a key that the program has a handle for. */
  readonly keyOf: (session: number, object: number) => KeyObject | undefined
  /** The key of the session's latest operation of this kind. */
  readonly latestKey: (session: number, operation: KeyFunction) => KeyObject | undefined
  readonly latestMechanism: (session: number, operation: string) => number | undefined
  /** The user who is logged in to the session's token. */
  readonly userOf: (session: number) => string | undefined
  /** Counts a use that a fault has failed before it ran. Without `key`, that is the session's active operation. */
  readonly countRefusal: (session: number, operation: KeyFunction, key: number | undefined, refusal: Rejection) => void
  /** `Strictness.refuses` for a client library, or `enforces` if the name is preceded by `?`. False for an unknown name. */
  readonly refusesLeniency: (name: string) => boolean
  /** A program that passes the `objectSeed` of its earlier connection keeps its object handles. Without a seed, it gets new handles. */
  readonly C_Initialize: (objectSeed?: Uint8Array) => Reply<void>
  readonly C_Finalize: () => Reply<void>
  readonly C_GetInfo: () => Reply<LibraryInfo>
  /** Every slot has a token. `takesWideSlots` means that the client library can pass on slot numbers of 64 bits. */
  readonly C_GetSlotList: (takesWideSlots: boolean) => Reply<ReadonlyArray<ListedSlot>>
  readonly C_GetSlotInfo: (slotId: number) => Reply<SlotInfo>
  readonly C_GetTokenInfo: (slotId: number) => Reply<TokenInfo>
  readonly C_GetMechanismList: (slotId: number) => Reply<ReadonlyArray<number>>
  readonly C_GetMechanismInfo: (slotId: number, type: number) => Reply<MechanismInfo>

  readonly C_OpenSession: (slotId: number, flags: number) => Reply<number>
  readonly C_CloseSession: (session: number) => Reply<void>
  readonly C_CloseAllSessions: (slotId: number) => Reply<void>
  readonly C_GetSessionInfo: (session: number) => Reply<SessionInfo>
  /** `pin` is `<user>:<password>`. The library copies it, and the caller wipes the original. */
  readonly C_Login: (session: number, userType: number, pin: Uint8Array) => Reply<void>
  readonly C_Logout: (session: number) => Reply<void>

  /** Imports a key from its attributes. With `certificateStorage` it also creates certificates. */
  readonly C_CreateObject: (session: number, template: Template) => Reply<number>
  /** CKR_FUNCTION_NOT_SUPPORTED without `copyObject`, because CloudHSM does not have this function. */
  readonly C_CopyObject: (session: number, object: number, template: Template) => Reply<number>
  /** Changes certificates if `certificateStorage` is set, and keys if `copyObject` is set. CloudHSM never changes keys with this call. */
  readonly C_SetAttributeValue: (session: number, object: number, template: Template) => Reply<void>
  readonly C_DestroyObject: (session: number, object: number) => Reply<void>
  readonly C_GetAttributeValue: (
    session: number,
    object: number,
    rooms: ReadonlyArray<AttributeRoom>,
  ) => Reply<AttributeReadings>
  readonly C_FindObjectsInit: (session: number, template: Template) => Reply<void>
  readonly C_FindObjects: (session: number, countMax: number) => Reply<ReadonlyArray<number>>
  readonly C_FindObjectsFinal: (session: number) => Reply<void>

  readonly C_EncryptInit: (session: number, mechanism: MaybeMechanism, key: number) => Reply<void>
  readonly C_Encrypt: (session: number, plaintext: Uint8Array, room: Room) => Reply<EncryptOutput>
  readonly C_EncryptUpdate: (session: number, part: Uint8Array, room: Room) => Reply<Output>
  readonly C_EncryptFinal: (session: number, room: Room) => Reply<Output>
  readonly C_DecryptInit: (session: number, mechanism: MaybeMechanism, key: number) => Reply<void>
  readonly C_Decrypt: (session: number, ciphertext: Uint8Array, room: Room) => Reply<Output>
  readonly C_DecryptUpdate: (session: number, part: Uint8Array, room: Room) => Reply<Output>
  readonly C_DecryptFinal: (session: number, room: Room) => Reply<Output>
  readonly C_DigestInit: (session: number, mechanism: MaybeMechanism) => Reply<void>
  readonly C_Digest: (session: number, message: Uint8Array, room: Room) => Reply<Output>
  readonly C_DigestUpdate: (session: number, part: Uint8Array) => Reply<void>
  readonly C_DigestFinal: (session: number, room: Room) => Reply<Output>
  readonly C_SignInit: (session: number, mechanism: MaybeMechanism, key: number) => Reply<void>
  readonly C_Sign: (session: number, message: Uint8Array, room: Room) => Reply<Output>
  readonly C_SignUpdate: (session: number, part: Uint8Array) => Reply<void>
  readonly C_SignFinal: (session: number, room: Room) => Reply<Output>
  readonly C_VerifyInit: (session: number, mechanism: MaybeMechanism, key: number) => Reply<void>
  readonly C_Verify: (session: number, message: Uint8Array, signature: Uint8Array) => Reply<void>
  readonly C_VerifyUpdate: (session: number, part: Uint8Array) => Reply<void>
  readonly C_VerifyFinal: (session: number, signature: Uint8Array) => Reply<void>

  readonly C_GenerateKey: (session: number, mechanism: MaybeMechanism, template: Template) => Reply<number>
  readonly C_GenerateKeyPair: (
    session: number,
    mechanism: MaybeMechanism,
    publicTemplate: Template,
    privateTemplate: Template,
  ) => Reply<Readonly<{ publicKey: number; privateKey: number }>>
  /** Each call wraps the key, even if the program requests only the length. */
  readonly C_WrapKey: (
    session: number,
    mechanism: MaybeMechanism,
    wrappingKey: number,
    key: number,
    room: Room,
  ) => Reply<EncryptOutput>
  readonly C_UnwrapKey: (
    session: number,
    mechanism: MaybeMechanism,
    unwrappingKey: number,
    wrapped: Uint8Array,
    template: Template,
  ) => Reply<number>
  readonly C_DeriveKey: (
    session: number,
    mechanism: MaybeMechanism,
    baseKey: number,
    template: Template,
  ) => Reply<number>
  readonly C_GenerateRandom: (session: number, count: number) => Reply<Uint8Array>

  /** Injects a fault: the program silently loses its sessions, its login or its object handles. */
  readonly lose: (what: ProgramLoss) => Promise<void>
  /** Sets the function that is called after each such loss. */
  readonly onLoss: (listener: () => void) => void
  /** Closes the connection like C_Finalize, for programs that exit without calling it. */
  readonly close: () => Promise<void>
}
