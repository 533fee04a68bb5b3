import { InvalidArgumentError, Option } from 'commander'
import { ADDRESS_EXPECTED, addressesIn, type NatsOptions, type Scheme, splitAddress } from '@hsmlab/product'

/** TLS and credentials. The names are those of the `nats` tool, after `--nats-`. No option takes a secret itself: `ps` shows it. */
export const natsCredentialOptions = (): ReadonlyArray<Option> => [
  new Option(
    '--nats-tlsca <FILE>',
    "CA of the NATS servers and their monitoring pages [HSMLAB_NATS_CA, else Node's CAs]",
  ),
  new Option('--nats-tlscert <FILE>', 'client certificate for NATS [HSMLAB_NATS_CERT]'),
  new Option('--nats-tlskey <FILE>', "its private key [HSMLAB_NATS_KEY, else the certificate's file]"),
  new Option('--nats-tlsfirst', "make the TLS handshake before the NATS server's greeting"),
  new Option('--nats-creds <FILE>', ".creds file with the NATS user's JWT and seed [HSMLAB_NATS_CREDS]"),
  new Option('--nats-nkey <FILE>', "file with the NATS user's nkey seed [HSMLAB_NATS_NKEY]"),
  new Option('--nats-user <NAME>', 'NATS user [HSMLAB_NATS_USER]'),
  new Option('--nats-password-file <FILE>', 'file with its password [the password in HSMLAB_NATS_PASSWORD]'),
  new Option('--nats-token-file <FILE>', 'file with a NATS token [the token in HSMLAB_NATS_TOKEN]'),
]

/** Commander quotes a value that is refused. So one that may have a password is checked later, by `readNatsAccess`. */
const addresses =
  (scheme: Scheme) =>
  (text: string, before: ReadonlyArray<string>): ReadonlyArray<string> => {
    const urls = addressesIn(text)
    const isValid = urls.length > 0 && urls.every((url) => splitAddress(url, scheme) !== undefined)
    if (isValid || text.includes('@')) return [...before, ...urls]
    throw new InvalidArgumentError(ADDRESS_EXPECTED[scheme])
  }

/** The user's own NATS servers, with TLS and credentials. `purpose`: the help of `--nats`. */
export const natsOptions = (purpose: string): ReadonlyArray<Option> => [
  new Option('--nats <URL>', `${purpose}; repeat for each server`).argParser(addresses('nats')).default([]),
  new Option('--nats-monitor <URL>', 'monitoring address of a NATS server [its port 8222]; repeat for each server')
    .argParser(addresses('http'))
    .default([]),
  new Option('--nats-assume-synced', 'the NATS servers sync every write, but no monitoring page can prove it'),
  ...natsCredentialOptions(),
]

/** These options alone, out of all that a command has. */
export const natsOptionsIn = (options: NatsOptions): NatsOptions => ({
  ...Object.fromEntries(Object.entries(options).filter(([name]) => name.startsWith('nats'))),
  nats: options.nats,
  natsMonitor: options.natsMonitor,
})

/** The options as command-line words. */
export const natsWords = (options: NatsOptions): ReadonlyArray<string> =>
  natsOptions('').flatMap((option) => {
    const value = options[option.attributeName() as keyof NatsOptions] ?? []
    return value === true ? [option.long ?? ''] : [value].flat().map((each) => `${option.long ?? ''}=${each}`)
  })
