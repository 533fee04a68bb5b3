/** The fields of Wycheproof's files (schemas of `testvectors_v1`) that the suite reads; bytes are hexadecimal. */
export type WycheproofTest = Readonly<{
  tcId: number
  result: 'valid' | 'invalid' | 'acceptable'
  flags?: ReadonlyArray<string>
  key?: string
  iv?: string
  aad?: string
  msg?: string
  ct?: string
  tag?: string
  sig?: string
  label?: string
  password?: string
  salt?: string
  iterationCount?: number
  dkLen?: number
  dk?: string
  /** ECDH fields: an encoded public key or point, a scalar, and the shared x coordinate. */
  public?: string
  private?: string
  shared?: string
  /** ML-DSA fields. */
  ctx?: string
  mu?: string
  /** Curve fields: the name and the domain parameters. */
  name?: string
  p?: string
  n?: string
  a?: string
  b?: string
  gx?: string
  gy?: string
}>

export type WycheproofPublicKey = Readonly<{
  curve?: string
  uncompressed?: string
  modulus?: string
  publicExponent?: string
  pk?: string
}>

export type WycheproofGroup = Readonly<{
  type: string
  keySize?: number
  ivSize?: number
  tagSize?: number
  sha?: string
  mgfSha?: string
  sLen?: number
  curve?: string
  privateKeyPkcs8?: string
  privateSeed?: string
  /** A string for ML-DSA, an object for the other algorithms. */
  publicKey?: string | WycheproofPublicKey
  tests: ReadonlyArray<WycheproofTest>
}>

export type WycheproofFile = Readonly<{ testGroups: ReadonlyArray<WycheproofGroup> }>
