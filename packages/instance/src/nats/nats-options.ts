/** TLS files and credentials for NATS. Each member is the value of the option with its name. */
export type NatsCredentialOptions = Readonly<{
  natsTlsca?: string
  natsTlscert?: string
  natsTlskey?: string
  natsTlsfirst?: true
  natsCreds?: string
  natsNkey?: string
  natsUser?: string
  natsPasswordFile?: string
  natsTokenFile?: string
}>

/** The value of `--nats` with which hsmlab starts a server itself. */
export const LOCAL_NATS = 'local'

/** The user's own NATS servers with their credentials, or `LOCAL_NATS`. */
export type NatsOptions = NatsCredentialOptions &
  Readonly<{ nats: ReadonlyArray<string>; natsMonitor: ReadonlyArray<string>; natsAssumeSynced?: true }>

/** The options that have a value, as flags such as `--nats-user`. `options` may have other members too. */
export const givenNatsFlags = (options: NatsOptions): ReadonlyArray<string> =>
  Object.entries(options)
    .filter(([name, value]) => name.startsWith('nats') && [value ?? []].flat().length > 0)
    .map(([name]) => `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`)
