import { isIP } from 'node:net'
import * as E from 'fp-ts/lib/Either.js'
import { namedPath } from '@hsmlab/adapter-node/local'
import { type ClientConfiguration, ClientLogging, type ClientOptions } from '@hsmlab/client'
import { type ClusterId, ClusterIdCodec } from '@hsmlab/domain'
import { textOf, textsOf } from '../syntax/given.ts'
import type { CliArguments } from '../syntax/syntax.ts'
import type { ConfigurationChange } from './change.ts'

/** True for `--<on>`, false for `--<off>` or both, `undefined` for neither. */
const switched = (args: CliArguments, on: string, off: string): boolean | undefined => {
  if (args[off] === true) return false
  return args[on] === true ? true : undefined
}

const only = <Name extends string, Value>(name: Name, value: Value | undefined): Partial<Record<Name, Value>> =>
  value === undefined ? {} : ({ [name]: value } as Record<Name, Value>)

const fileOf = (args: CliArguments, name: string): string | undefined => {
  const file = textOf(args, name)
  return file === undefined ? undefined : namedPath(file)
}

/** The parser has already validated the value. The mechanism of the PKCS#11 standard has no padding. */
const aesKeyWrapOf = (args: CliArguments): Pick<ClientOptions, 'aes_key_wrap_mapping'> => {
  const padding = args['aes-key-wrap-mapping'] === true ? 'no-pad' : textOf(args, 'aes-key-wrap-mapping')
  const isKnown = padding === 'no-pad' || padding === 'pkcs5-pad' || padding === 'zero-pad' || padding === 'off'
  return isKnown ? { aes_key_wrap_mapping: padding } : {}
}

const optionsOf = (args: CliArguments): ClientOptions => {
  const mode = textOf(args, 'default-retry-mode')
  const weak = args['enable-ecdsa-with-weak-hash-function'] === true ? true : undefined
  return {
    ...only(
      'disable_key_availability_check',
      switched(args, 'disable-key-availability-check', 'enable-key-availability-check'),
    ),
    ...(mode === 'off' || mode === 'standard' ? { default_retry_mode: mode } : {}),
    ...only(
      'disable_validate_key_at_init',
      switched(args, 'disable-validate-key-at-init', 'enable-validate-key-at-init'),
    ),
    ...only('enable_ecdsa_with_weak_hash_function', weak),
    ...only('enable_certificate_storage', switched(args, 'enable-certificate-storage', 'disable-certificate-storage')),
    ...only('ecdh_without_kdf', switched(args, 'enable-ecdh-without-kdf', 'disable-ecdh-without-kdf')),
    ...aesKeyWrapOf(args),
    ...only('disable_non_private_keys', switched(args, 'disable-non-private-keys', 'enable-non-private-keys')),
    ...only('enable_copy_object', switched(args, 'enable-copy-object', 'disable-copy-object')),
    ...only(
      'enable_clear_key_extraction_in_software',
      switched(args, 'enable-clear-key-extraction-in-software', 'disable-clear-key-extraction-in-software'),
    ),
  }
}

/** The parser accepts only values that the file format allows. */
const loggingOf = (args: CliArguments): ClientConfiguration['logging'] => {
  const logging = ClientLogging.decode({
    ...only('log_type', textOf(args, 'log-type')),
    ...only('log_file', fileOf(args, 'log-file')),
    ...only('log_level', textOf(args, 'log-level')),
    ...only('log_interval', textOf(args, 'log-rotation')),
  })
  return E.isRight(logging) ? logging.right : {}
}

const clusterIdOf = (args: CliArguments): E.Either<string, ClusterId | undefined> => {
  const text = textOf(args, 'cluster-id')
  if (text === undefined) return E.right(undefined)
  const clusterId = ClusterIdCodec.decode(text)
  return E.isRight(clusterId)
    ? clusterId
    : E.left('Invalid value for --cluster-id: expected cluster- and 11 to 16 letters and digits')
}

const HOST_NAME = /^(?=.{1,253}$)[a-z\d]([a-z\d-]*[a-z\d])?(\.[a-z\d]([a-z\d-]*[a-z\d])?)*$/i

const isAddress = (address: string, allowsNames: boolean): boolean =>
  isIP(address) !== 0 || (allowsNames && HOST_NAME.test(address))

/** Reads the requested change from the arguments. `allowsNames`: an address may be a host's name, as in containers. */
export const changeOf = (args: CliArguments, allowsNames: boolean): E.Either<string, ConfigurationChange> => {
  const clusterId = clusterIdOf(args)
  if (E.isLeft(clusterId)) return clusterId
  const addresses = textsOf(args, 'addresses')
  const wrong = addresses.find((address) => !isAddress(address, allowsNames))
  if (wrong !== undefined)
    return E.left(`Invalid value for -a: ${wrong} is not an IP address${allowsNames ? ' or host name' : ''}`)
  return E.right({
    ...only('clusterId', clusterId.right),
    ...only('addresses', addresses.length === 0 ? undefined : addresses),
    ...only('isListener', args['listener'] === true ? true : undefined),
    ...only('hsmCaFile', fileOf(args, 'hsm-ca-cert')),
    ...only('clientCertPath', fileOf(args, 'client-cert-hsm-tls-file')),
    ...only('clientKeyPath', fileOf(args, 'client-key-hsm-tls-file')),
    options: optionsOf(args),
    logging: loggingOf(args),
  })
}
