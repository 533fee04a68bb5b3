/**
 * Environment overrides for an instance whose NATS servers hsmlab started itself. The user's credentials are not meant for those servers.
 */
export const withoutNatsCredentials = (): Readonly<Record<string, string>> =>
  Object.fromEntries(
    ['CA', 'CERT', 'KEY', 'CREDS', 'NKEY', 'USER', 'PASSWORD', 'TOKEN'].map((name) => [`HSMLAB_NATS_${name}`, '']),
  )
