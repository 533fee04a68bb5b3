import { InvalidArgumentError, Option } from 'commander'
import {
  ADDRESS_EXPECTED,
  addressesIn,
  LOCAL_NATS,
  type NatsOptions,
  type Scheme,
  splitAddress,
} from '@hsmlab/instance'

/**
 * Options for TLS and credentials. They have the names of the `nats` tool's options, prefixed with `--nats-`. No option takes a secret
 * directly, because `ps` would show it.
 */
export const natsCredentialOptions = (): ReadonlyArray<Option> =>
  [
    new Option(
      '--nats-tlsca <FILE>',
      "CA of the NATS servers and their monitoring pages [HSMLAB_NATS_CA, else Node's CAs]",
    ),
    new Option('--nats-tlscert <FILE>', 'client certificate [HSMLAB_NATS_CERT]'),
    new Option(
      '--nats-tlskey <FILE>',
      "private key of the client certificate [HSMLAB_NATS_KEY, else the certificate's file]",
    ),
    new Option('--nats-tlsfirst', "start the TLS handshake before the server's greeting"),
    new Option('--nats-creds <FILE>', ".creds file with the user's JWT and seed [HSMLAB_NATS_CREDS]"),
    new Option('--nats-nkey <FILE>', "file with the user's nkey seed [HSMLAB_NATS_NKEY]"),
    new Option('--nats-user <NAME>', 'user name [HSMLAB_NATS_USER]'),
    new Option('--nats-password-file <FILE>', "file with the user's password [the password in HSMLAB_NATS_PASSWORD]"),
    new Option('--nats-token-file <FILE>', 'file with a token [the token in HSMLAB_NATS_TOKEN]'),
  ].map((option) => option.helpGroup('TLS and credentials for NATS:'))

/** Commander prints rejected values. An address may contain a password, so `readNatsAccess` validates it later instead. */
const addresses =
  (scheme: Scheme) =>
  (text: string, before: ReadonlyArray<string>): ReadonlyArray<string> => {
    const urls = addressesIn(text)
    const takesLocal = scheme === 'nats'
    const isValid =
      urls.length > 0 &&
      urls.every((url) => (takesLocal && url === LOCAL_NATS) || splitAddress(url, scheme) !== undefined)
    if (isValid || text.includes('@')) return [...before, ...urls]
    throw new InvalidArgumentError(`${ADDRESS_EXPECTED[scheme]}${takesLocal ? ' Or local, to start a server.' : ''}`)
  }

/** Options for the user's own NATS servers, including TLS and credentials. `purpose`: the help text of `--nats`. */
export const natsOptions = (purpose: string): ReadonlyArray<Option> => [
  new Option('--nats <URL>', `${purpose}; repeat for each server, or give "local" to start the nats-server of the PATH`)
    .argParser(addresses('nats'))
    .default([]),
  new Option(
    '--nats-monitor <URL>',
    'monitoring address of a NATS server; repeat for each server [port 8222 of the server]',
  )
    .argParser(addresses('http'))
    .default([]),
  new Option(
    '--nats-assume-synced',
    'assume that the NATS servers sync every write, if no monitoring page can confirm it',
  ),
  ...natsCredentialOptions(),
]

/** Picks the NATS options from the options of a command. */
export const natsOptionsIn = (options: NatsOptions): NatsOptions => ({
  ...Object.fromEntries(Object.entries(options).filter(([name]) => name.startsWith('nats'))),
  nats: options.nats,
  natsMonitor: options.natsMonitor,
})

/** Converts the options back to command-line arguments. */
export const natsArguments = (options: NatsOptions): ReadonlyArray<string> =>
  natsOptions('').flatMap((option) => {
    const value = options[option.attributeName() as keyof NatsOptions] ?? []
    return value === true ? [option.long ?? ''] : [value].flat().map((each) => `${option.long ?? ''}=${each}`)
  })
