import { toBase64 } from '@hsmlab/base'

/** PEM with lines of 64 characters (RFC 7468 §2). */
export const pemText = (label: string, der: Uint8Array): string =>
  [`-----BEGIN ${label}-----`, ...(toBase64(der).match(/.{1,64}/g) ?? []), `-----END ${label}-----`, ''].join('\n')
