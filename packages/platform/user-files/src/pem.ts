/** One block of a PEM file (RFC 7468): its label, and its base64 text without whitespace. */
export type PemBlock = Readonly<{ label: string; base64: string }>

// Accepts any whitespace, so that line endings, indentation and single-line files all work.
const BLOCK = /-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\s]*)-----END \1-----/g

/** The PEM blocks of a text, in order. Text around them is ignored. */
export const pemBlocks = (text: string): ReadonlyArray<PemBlock> =>
  [...text.matchAll(BLOCK)].map(([, label = '', body = '']) => ({ label, base64: body.replaceAll(/\s/g, '') }))

/** Formats a block in lines of 64 characters, each ending in a line feed. */
export const pemText = ({ label, base64 }: PemBlock): string =>
  [`-----BEGIN ${label}-----`, ...(base64.match(/.{1,64}/g) ?? []), `-----END ${label}-----`, ''].join('\n')

const KINDS: ReadonlyArray<readonly [beginning: RegExp, kind: string]> = [
  [/^-----BEGIN CERTIFICATE-----/m, 'a certificate that is cut off or altered'],
  [/^-----BEGIN (?:NEW )?CERTIFICATE REQUEST-----/m, 'a certificate request'],
  [/^-----BEGIN (?:PKCS7|CMS)-----/m, 'PKCS #7 (openssl pkcs7 -print_certs takes the certificates out)'],
  [/^-----BEGIN X509 CRL-----/m, 'a revocation list'],
  [/^-----BEGIN ENCRYPTED PRIVATE KEY-----|^Proc-Type: 4,ENCRYPTED/m, 'a private key with a passphrase'],
  [/^-----BEGIN (?:[A-Z0-9]+ )*PRIVATE KEY-----/m, 'a private key'],
  [/^-----BEGIN (?:[A-Z0-9]+ )*PUBLIC KEY-----/m, 'a public key'],
  [/^(?:ssh|ecdsa)-\S+ AAAA/m, 'a key of OpenSSH (ssh-keygen -e -m PKCS8 -f writes it as PEM)'],
  [/^-+\s*begin /im, 'PEM whose first or last line is altered'],
  [/^\s*[A-Za-z0-9+/=\s]{64,}$/, 'base64 without the lines -----BEGIN …----- and -----END …-----'],
]

/**
 * Describes what an unexpected text contains, or returns `undefined` if it is not recognized. The text is never quoted, because it may be
 * secret.
 */
export const pemKind = (text: string): string | undefined =>
  KINDS.find(([beginning]) => beginning.test(text.replace(/^\u{feff}/u, '')))?.[1]
