/** Variables for a product on servers that hsmlab has started: the user's credentials are not meant for them. */
export const withoutNatsCredentials = (): Readonly<Record<string, string>> =>
  Object.fromEntries(
    ['CA', 'CERT', 'KEY', 'CREDS', 'NKEY', 'USER', 'PASSWORD', 'TOKEN'].map((name) => [`HSMLAB_NATS_${name}`, '']),
  )
