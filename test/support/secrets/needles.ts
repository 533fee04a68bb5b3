/** A value that must not appear anywhere. `name` identifies it without revealing it. */
export type Secret = Readonly<{ name: string; bytes: Buffer }>

type Needle = Readonly<{ name: string; encoding: string; bytes: Buffer }>

/** A shorter secret could match by chance. */
const SIZE_MIN = 12

/** The base64 characters that depend only on the secret, when it starts `shift` bytes after a multiple of three. */
const base64At = (bytes: Buffer, shift: number): string => {
  const text = Buffer.concat([Buffer.alloc(shift), bytes]).toString('base64')
  return text.slice(Math.ceil((shift * 8) / 6), Math.floor(((shift + bytes.length) * 8) / 6))
}

const urlSafe = (base64: string): string => base64.replaceAll('+', '-').replaceAll('/', '_')

/** The encodings in which a leaked secret could appear. */
const encodingsOf = (bytes: Buffer): Readonly<Record<string, Buffer | string>> => {
  const hex = bytes.toString('hex')
  const base64 = [0, 1, 2].map((shift) => base64At(bytes, shift))
  return {
    raw: bytes,
    hex,
    'upper-case hex': hex.toUpperCase(),
    'hex with colons': hex.replaceAll(/..(?!$)/g, '$&:'),
    ...Object.fromEntries(base64.map((text, shift) => [`base64 at ${shift}`, text])),
    ...Object.fromEntries(base64.map((text, shift) => [`base64url at ${shift}`, urlSafe(text)])),
    // JSON's encodings of a Buffer and of a Uint8Array.
    'a JSON array': bytes.join(','),
    'a JSON object': JSON.stringify(Uint8Array.from(bytes)).slice(1, -1),
  }
}

const needlesOf = ({ name, bytes }: Secret): ReadonlyArray<Needle> => {
  if (bytes.length < SIZE_MIN) throw new Error(`${name} is too short to be looked for`)
  const needles = Object.entries(encodingsOf(bytes)).map(([encoding, text]) => ({
    name,
    encoding,
    bytes: Buffer.from(text),
  }))
  const isNew = ({ bytes: own }: Needle, i: number): boolean =>
    needles.findIndex((each) => each.bytes.equals(own)) === i
  return needles.filter(isNew)
}

/** Named bytes to search. */
export type Haystack = Readonly<{ name: string; bytes: Buffer }>

/** Reports each secret that is found, with its location and encoding. */
export const findSecrets = (
  secrets: ReadonlyArray<Secret>,
  haystacks: ReadonlyArray<Haystack>,
): ReadonlyArray<string> => {
  const needles = secrets.flatMap(needlesOf)
  return haystacks.flatMap(({ name: where, bytes }) =>
    needles
      .filter((needle) => bytes.includes(needle.bytes))
      .map(({ name, encoding }) => `${name} lies in ${where} (${encoding})`),
  )
}

/** Embeds each encoding of a secret in separate noise, to test that the search finds it. */
export const plantedHaystacks = (secret: Secret): ReadonlyArray<Haystack> =>
  needlesOf(secret).map(({ encoding, bytes }) => ({
    name: encoding,
    bytes: Buffer.concat([Buffer.from('noise '.repeat(20)), bytes, Buffer.from(' noise')]),
  }))
