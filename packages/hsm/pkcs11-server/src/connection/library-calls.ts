import * as E from 'fp-ts/lib/Either.js'
import type { ClusterClient } from '@hsmlab/client'
import { mechanismInfo, mechanismTypes, unknownMechanism } from '@hsmlab/crypto'
import { CKF, refuse } from '@hsmlab/pkcs11'
import { LENIENCIES, type Strictness } from '@hsmlab/ports'
import type { HsmInfo } from '@hsmlab/protocol'
import { DONE } from '../call-result.ts'
import { UNAVAILABLE } from '../attribute.ts'
import type { CryptokiConnection } from '../cryptoki-connection.ts'
import type { LibraryInfo, SlotInfo, TokenInfo, Version } from '../infos.ts'
import { NOT_INITIALIZED } from '../refusals.ts'
import { SESSIONS_MAX } from '../settings.ts'
import { type Connection, listedSlot, onSlot, openToken, slotClient } from './state.ts'

const MANUFACTURER = 'hsmlab'
/** Observed with Client SDK 5.18, even when `cluster hsm-info` reports another vendor. */
const TOKEN_MANUFACTURER = 'CloudHSM'
const SEED_BYTES = 16
const TOKEN_FLAGS = CKF.CKF_RNG | CKF.CKF_LOGIN_REQUIRED | CKF.CKF_TOKEN_INITIALIZED
/** `<user>:<password>`: 1 to 31 and 8 to 32 characters. */
const PIN_INFO = { maxPinLength: 64, minPinLength: 10, flags: TOKEN_FLAGS | CKF.CKF_USER_PIN_INITIALIZED }
/**
 * Client SDK 5.18 reports the limits of the password alone, and no CKF_USER_PIN_INITIALIZED. A program that checks the limits refuses a
 * longer PIN.
 */
export const STRICT_PIN_INFO = { maxPinLength: 32, minPinLength: 8, flags: TOKEN_FLAGS }

const LIBRARY_INFO: LibraryInfo = {
  cryptokiVersion: { major: 2, minor: 40 },
  manufacturerId: MANUFACTURER,
  flags: 0,
  libraryDescription: 'CloudHSM on your own machine',
  // The release of the Client SDK that this library follows.
  libraryVersion: { major: 5, minor: 18 },
}

/**
 * Programs such as XiPKI choose their behaviour by the manufacturer, so strict mode gives the measured one. The last word of the description
 * tells the JCE provider whether its logins end with the connection.
 */
const libraryInfoOf = ({ enforces }: Strictness): LibraryInfo =>
  LENIENCIES.some(enforces)
    ? {
        ...LIBRARY_INFO,
        manufacturerId: 'CloudHSM',
        libraryDescription: enforces('explicit-login') ? 'hsmlab, strict' : 'hsmlab',
      }
    : LIBRARY_INFO

const NO_VERSION: Version = { major: 0, minor: 0 }

/** Version numbers are bytes in PKCS#11, but decimal strings in hsm-info, where a build number may exceed a byte. */
const versionOf = (major: string | undefined, minor: string | undefined): Version => ({
  major: Math.min(Number.parseInt(major ?? '0', 10) || 0, 255),
  minor: Math.min(Number.parseInt(minor ?? '0', 10) || 0, 255),
})

const hardwareVersion = (info: HsmInfo | undefined): Version =>
  versionOf(info?.hardwareVersionMajor, info?.hardwareVersionMinor)
const firmwareVersion = (info: HsmInfo | undefined): Version =>
  versionOf(info?.firmwareVersionMajor, info?.firmwareVersionMinor)

const slotInfo = (client: ClusterClient): SlotInfo => ({
  slotDescription: `CloudHSM ${client.clusterId() ?? ''}`,
  manufacturerId: MANUFACTURER,
  flags: CKF.CKF_TOKEN_PRESENT | CKF.CKF_HW_SLOT,
  hardwareVersion: NO_VERSION,
  firmwareVersion: NO_VERSION,
})

/** The token label is that of a new SDK 5 installation, as seen in published configurations. */
const tokenInfo = (connection: Connection, slotId: number, info: HsmInfo | undefined): TokenInfo => {
  const sessions = [...(connection.tokens.get(slotId)?.sessions.values() ?? [])]
  return {
    label: `hsm${slotId}`,
    manufacturerId: TOKEN_MANUFACTURER,
    model: info?.model ?? '',
    serialNumber: info?.serialNumber ?? '',
    maxSessionCount: SESSIONS_MAX,
    sessionCount: sessions.length,
    maxRwSessionCount: SESSIONS_MAX,
    rwSessionCount: sessions.filter(({ readWrite }) => readWrite).length,
    ...(connection.settings.strictness.enforces('long-pin') ? STRICT_PIN_INFO : PIN_INFO),
    totalPublicMemory: UNAVAILABLE,
    freePublicMemory: UNAVAILABLE,
    totalPrivateMemory: UNAVAILABLE,
    freePrivateMemory: UNAVAILABLE,
    hardwareVersion: hardwareVersion(info),
    firmwareVersion: firmwareVersion(info),
    utcTime: '',
  }
}

/** Closes all sessions of the program and drops its objects (PKCS#11 v2.40 §5.4 C_Finalize). */
const finalize = async (connection: Connection): Promise<void> => {
  const tokens = [...connection.tokens.values()]
  connection.initialized = false
  connection.release?.()
  connection.shared.programs.delete(connection)
  connection.tokens.clear()
  connection.sessions.clear()
  await Promise.all(tokens.map(({ application }) => application.close()))
}

type LibraryCalls = Pick<
  CryptokiConnection,
  | 'C_Initialize'
  | 'C_Finalize'
  | 'C_GetInfo'
  | 'C_GetSlotList'
  | 'C_GetSlotInfo'
  | 'C_GetTokenInfo'
  | 'C_GetMechanismList'
  | 'C_GetMechanismInfo'
  | 'close'
>

export const libraryCalls = (connection: Connection): LibraryCalls => {
  const { shared, settings } = connection
  const libraryInfo = libraryInfoOf(settings.strictness)
  const learn = (slotId: number, client: ClusterClient): Promise<HsmInfo | undefined> =>
    shared.facts.learn(client, openToken(connection, slotId, client).application)

  return {
    C_Initialize: (objectSeed = shared.random.bytes(SEED_BYTES)) => {
      if (connection.initialized)
        return refuse('CKR_CRYPTOKI_ALREADY_INITIALIZED', 'The library is initialized already.')
      if (connection.isClosed) return refuse('CKR_DEVICE_ERROR', 'The connection of the program has ended.')
      if (connection.refusal !== undefined) return E.left(connection.refusal)
      connection.initialized = true
      shared.programs.add(connection)
      connection.objectSeed = objectSeed
      return DONE
    },
    C_Finalize: async () => {
      if (!connection.initialized) return NOT_INITIALIZED
      await finalize(connection)
      return DONE
    },
    C_GetInfo: () => (connection.initialized ? E.right(libraryInfo) : NOT_INITIALIZED),
    C_GetSlotList: (takesWideSlots) => {
      if (!connection.initialized) return NOT_INITIALIZED
      const slotIds = connection.clients.map((_, index) => index + 1)
      const usable = slotIds.filter((slotId) => slotClient(connection, slotId) !== undefined)
      connection.hasWideSlots = takesWideSlots && settings.strictness.enforces('slot-number')
      return E.right(usable.map((slotId) => listedSlot(connection, slotId)))
    },
    C_GetSlotInfo: (slotId) => onSlot(connection, slotId, (client) => E.right(slotInfo(client))),
    C_GetTokenInfo: (slotId) =>
      onSlot(connection, slotId, async (client) => {
        const info = await learn(slotId, client)
        connection.hasReadTokenInfo = true
        return E.right(tokenInfo(connection, slotId, info))
      }),
    C_GetMechanismList: (slotId) => onSlot(connection, slotId, () => E.right(mechanismTypes())),
    C_GetMechanismInfo: (slotId, type) =>
      onSlot(connection, slotId, () => {
        const info = mechanismInfo(type)
        return info === undefined ? E.left(unknownMechanism(type)) : E.right(info)
      }),
    close: () => {
      connection.isClosed = true
      return finalize(connection)
    },
  }
}
