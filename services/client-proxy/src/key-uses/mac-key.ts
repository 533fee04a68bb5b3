import { fromBase64, utf8Bytes } from '@hsmlab/base'
import type { Primitives } from '@hsmlab/crypto'
import type { ClientProxyKeys } from '@hsmlab/operator-api'

const KEY_BYTES = 32

/** The MAC key of the log. It is derived, because an older release that opens the data folder drops secrets that it does not know. */
export const usesMacKey = (primitives: Pick<Primitives, 'hkdfSha256'>, { doorKey }: ClientProxyKeys): Uint8Array =>
  primitives.hkdfSha256(fromBase64(doorKey.privateKey), new Uint8Array(0), utf8Bytes('hsmlab key uses log'), KEY_BYTES)
