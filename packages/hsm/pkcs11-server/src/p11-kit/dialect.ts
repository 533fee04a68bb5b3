/** The first byte from hsmlab's own module (packages/pkcs11-module): `H`. p11-kit's version numbers are far lower. */
export const MODULE_GENERATION = 0x48

/** The version byte that a client sends first: 0 up to p11-kit 0.24, 1 up to 0.25.5, 2 since 0.25.6, or the byte of our module. */
export type Generation = 0 | 1 | 2 | typeof MODULE_GENERATION

/** The highest supported protocol version. It is also the response to an unknown version. */
const GENERATION_MAX: Generation = 2

export const generationOf = (byte: number): Generation =>
  byte === 0 || byte === 1 || byte === MODULE_GENERATION ? byte : GENERATION_MAX

/** The differences in how client libraries encode a message body. */
export type Dialect = Readonly<{
  /** A presence flag precedes each mechanism parameter (since 0.25.6). */
  flaggedParameters: boolean
  /** A template attribute with a buffer is followed by the buffers of its members (since 0.25.4). */
  nestedRooms: boolean
  /** CKA_DERIVE_TEMPLATE is encoded as a template (since 0.25.0) instead of raw memory. */
  nestedDeriveTemplates: boolean
  /**
   * The dialect of hsmlab's own module. Bodies have no signature string, attributes are raw program memory, parameters carry a type tag and
   * can be returned, and one request can carry two calls, such as C_SignInit and C_Sign. See the README of packages/pkcs11-module.
   */
  ofModule: boolean
}>

export const UP_TO_0_24: Dialect = {
  flaggedParameters: false,
  nestedRooms: false,
  nestedDeriveTemplates: false,
  ofModule: false,
}
const UP_TO_0_25_3: Dialect = { ...UP_TO_0_24, nestedDeriveTemplates: true }
const UP_TO_0_25_5: Dialect = { ...UP_TO_0_25_3, nestedRooms: true }
const SINCE_0_25_6: Dialect = { ...UP_TO_0_25_5, flaggedParameters: true }
const OF_MODULE: Dialect = { ...UP_TO_0_25_3, ofModule: true }

/**
 * The possible dialects for each version byte, most likely first. The byte does not determine the encoding, because distributions may build
 * a library with a lower version byte. A body matches exactly one dialect.
 */
export const DIALECTS: Readonly<Record<Generation, readonly [Dialect, ...ReadonlyArray<Dialect>]>> = {
  0: [UP_TO_0_24, SINCE_0_25_6, UP_TO_0_25_5, UP_TO_0_25_3],
  1: [UP_TO_0_25_5, UP_TO_0_25_3, SINCE_0_25_6],
  2: [SINCE_0_25_6, UP_TO_0_25_5, UP_TO_0_25_3],
  [MODULE_GENERATION]: [OF_MODULE],
}
