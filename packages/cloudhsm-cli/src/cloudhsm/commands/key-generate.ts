import * as E from 'fp-ts/lib/Either.js'
import type { KeyTemplate } from '@hsmlab/domain/hsm'
import { CKM } from '@hsmlab/pkcs11'
import type { CliCommand, CommandContext, CommandResult } from '../command.ts'
import type { CliArguments, CliOption } from '../../syntax/syntax.ts'
import { countOf, textOf } from '../../syntax/given.ts'
import { numberBytes } from '../key/hex.ts'
import { CURVES, ML_DSA_ALGORITHMS } from '../key/names.ts'
import { SECRET, SIGNING_SECRET, templateOf, usersOf } from '../key/new-key.ts'
import { keyView } from '../key/view.ts'
import { attributes, CLUSTER_ID, label, quorumValues, SESSION, SHARE } from '../options.ts'
import { ask } from './ask.ts'

const PAIR_OPTIONS: ReadonlyArray<CliOption> = [
  attributes('public-attributes', 'PUBLIC_KEY_ATTRIBUTES', 'public key'),
  attributes('private-attributes', 'PRIVATE_KEY_ATTRIBUTES', 'private key'),
  SHARE,
  ...quorumValues('private-key'),
]

const generateSecret =
  (mechanism: number, lengthMax: number, lengths?: ReadonlyArray<number>) =>
  async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
    const length = countOf(args, 'key-length-bytes', 1, lengthMax)
    if (E.isLeft(length)) return length
    if (lengths !== undefined && !lengths.includes(length.right ?? 0)) {
      return E.left(`Invalid value for --key-length-bytes: expected one of ${lengths.join(', ')}`)
    }
    const users = usersOf(args)
    if (E.isLeft(users)) return users
    const value = length.right === undefined ? {} : { CKA_VALUE_LEN: length.right }
    const template = templateOf(args, {}, { ...SIGNING_SECRET, ...value })
    if (E.isLeft(template)) return template
    const created = await ask(context, 'generateKey', {
      template: template.right,
      mechanism,
      ...users.right,
    })
    return E.isLeft(created) ? created : E.right({ key: keyView(created.right.key) })
  }

const generatePair = async (
  context: CommandContext,
  args: CliArguments,
  mechanism: number,
  numbers: KeyTemplate,
): Promise<CommandResult> => {
  const publicTemplate = templateOf(args, { label: 'public-label', attributes: 'public-attributes' }, numbers)
  if (E.isLeft(publicTemplate)) return publicTemplate
  const privateTemplate = templateOf(args, { label: 'private-label', attributes: 'private-attributes' }, SECRET)
  if (E.isLeft(privateTemplate)) return privateTemplate
  // An attribute may repeat an option such as --curve. The HSM takes these values only from the public key's template.
  const repeated = Object.keys(numbers) as ReadonlyArray<keyof KeyTemplate>
  const templates = [publicTemplate.right, privateTemplate.right]
  if (repeated.some((name) => templates.some((template) => (template[name] ?? numbers[name]) !== numbers[name]))) {
    return E.left('A key attribute contradicts the option of the same name')
  }
  const privateOnly = { ...privateTemplate.right }
  for (const name of repeated) delete privateOnly[name]
  const users = usersOf(args, 'private-key')
  if (E.isLeft(users)) return users
  const created = await ask(context, 'generateKeyPair', {
    publicTemplate: publicTemplate.right,
    privateTemplate: privateOnly,
    mechanism,
    ...users.right,
  })
  if (E.isLeft(created)) return created
  return E.right({ public_key: keyView(created.right.publicKey), private_key: keyView(created.right.privateKey) })
}

const generateEc = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const curve = CURVES[textOf(args, 'curve') ?? '']
  if (curve === undefined) return E.left('Invalid value for --curve')
  return generatePair(context, args, CKM.CKM_EC_KEY_PAIR_GEN, { CKA_EC_PARAMS: curve })
}

const generateMlDsa = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const algorithms: Readonly<Record<string, number>> = ML_DSA_ALGORITHMS
  const parameterSet = algorithms[textOf(args, 'mldsa-algorithm') ?? '']
  if (parameterSet === undefined) return E.left('Invalid value for --mldsa-algorithm')
  const numbers = { CKA_CLOUDHSM_PARAMETER_SET: parameterSet }
  return generatePair(context, args, CKM.CKM_CLOUDHSM_ML_DSA_KEY_PAIR_GEN, numbers)
}

const generateRsa = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const bits = countOf(args, 'modulus-size-bits', 2048, 4096)
  if (E.isLeft(bits)) return bits
  const exponent = textOf(args, 'public-exponent') ?? ''
  const CKA_PUBLIC_EXPONENT = numberBytes(exponent)
  if (CKA_PUBLIC_EXPONENT === undefined || BigInt(exponent) < 65_537n) {
    return E.left('Invalid value for --public-exponent: expected an odd number, at least 65537')
  }
  return generatePair(context, args, CKM.CKM_RSA_X9_31_KEY_PAIR_GEN, {
    ...(bits.right === undefined ? {} : { CKA_MODULUS_BITS: bits.right }),
    CKA_PUBLIC_EXPONENT,
  })
}

const keyLength = (summary: string): CliOption => ({
  name: 'key-length-bytes',
  value: 'KEY_LENGTH_BYTES',
  summary,
  required: true,
})

export const keyGenerateCommands: ReadonlyArray<CliCommand> = [
  {
    path: ['key', 'generate-symmetric', 'aes'],
    summary: 'Generate an AES key',
    needsLogin: true,
    options: [
      CLUSTER_ID,
      label('label', 'key'),
      SESSION,
      { ...keyLength('Length of the key in bytes'), choices: ['16', '24', '32'] },
      attributes('attributes', 'KEY_ATTRIBUTES', 'key'),
      SHARE,
      ...quorumValues('key'),
    ],
    run: generateSecret(CKM.CKM_AES_KEY_GEN, 32, [16, 24, 32]),
  },
  {
    path: ['key', 'generate-symmetric', 'generic-secret'],
    summary: 'Generate a generic secret key',
    needsLogin: true,
    options: [
      CLUSTER_ID,
      label('label', 'key'),
      SESSION,
      keyLength('Length of the key in bytes, 1 to 800'),
      attributes('attributes', 'KEY_ATTRIBUTES', 'key'),
      SHARE,
      ...quorumValues('key'),
    ],
    run: generateSecret(CKM.CKM_GENERIC_SECRET_KEY_GEN, 800),
  },
  {
    path: ['key', 'generate-asymmetric-pair', 'ec'],
    summary: 'Generate an elliptic curve key pair',
    needsLogin: true,
    options: [
      CLUSTER_ID,
      label('public-label', 'public key'),
      label('private-label', 'private key'),
      SESSION,
      {
        name: 'curve',
        value: 'CURVE',
        summary: 'The curve',
        required: true,
        choices: Object.keys(CURVES),
      },
      ...PAIR_OPTIONS,
    ],
    run: generateEc,
  },
  {
    path: ['key', 'generate-asymmetric-pair', 'ml-dsa'],
    summary: 'Generate an ML-DSA key pair',
    needsLogin: true,
    options: [
      CLUSTER_ID,
      label('public-label', 'public key'),
      label('private-label', 'private key'),
      SESSION,
      {
        name: 'mldsa-algorithm',
        value: 'MLDSA_ALGORITHM',
        summary: 'The parameter set',
        required: true,
        choices: Object.keys(ML_DSA_ALGORITHMS),
      },
      ...PAIR_OPTIONS,
    ],
    run: generateMlDsa,
  },
  {
    path: ['key', 'generate-asymmetric-pair', 'rsa'],
    summary: 'Generate an RSA key pair',
    needsLogin: true,
    options: [
      CLUSTER_ID,
      label('public-label', 'public key'),
      label('private-label', 'private key'),
      SESSION,
      {
        name: 'modulus-size-bits',
        value: 'MODULUS_SIZE_BITS',
        summary: 'Size of the modulus in bits: 2048 to 4096 in steps of 256',
        required: true,
      },
      { name: 'public-exponent', value: 'PUBLIC_EXPONENT', summary: 'An odd number, at least 65537', required: true },
      ...PAIR_OPTIONS,
    ],
    run: generateRsa,
  },
]
