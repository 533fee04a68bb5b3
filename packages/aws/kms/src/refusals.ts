import { type Refusal, refuse, refuseBecause } from '@hsmlab/aws-front'
import { awsCommand } from '@hsmlab/base'
import { parseArn } from '@hsmlab/policy'

/** Codes and messages follow the AWS KMS API Reference and the AWS Emulator Evaluation Suite (see `test/aws-suite`). */

/** For errors that have no message on AWS. Only `hsmlab why` shows the cause. */
export const refuseWithoutMessage = (code: string, cause: string): Refusal => refuseBecause(code, '', cause)

/** An AWS CLI command on a key, for a hint. */
export const keyCommand = (command: string, arn: string, ...options: ReadonlyArray<string>): string =>
  awsCommand([`kms ${command} --key-id ${arn} --region ${parseArn(arn)?.region}`, ...options].join(' '))

export const invalid = (message: string): Refusal => refuse('ValidationException', message)
export const noSuchKey = (arn: string): Refusal => refuse('NotFoundException', `Key '${arn}' does not exist`)
export const invalidKeyId = (keyId: string): Refusal => refuse('NotFoundException', `Invalid keyId '${keyId}'`)
export const noSuchAlias = (arn: string): Refusal => refuse('NotFoundException', `Alias ${arn} is not found.`)
export const invalidState = (arn: string, state: string): Refusal =>
  refuse('KMSInvalidStateException', `${arn} is ${state}.`)
export const disabled = (arn: string): Refusal =>
  refuseBecause(
    'DisabledException',
    `${arn} is disabled.`,
    `${arn} is disabled.`,
    `Enable it with: ${keyCommand('enable-key', arn)}`,
  )
export const invalidArn = (text: string, cause: string): Refusal =>
  refuseBecause('NotFoundException', `Invalid arn ${text}`, cause)
export const noSuchStore = (name: string): Refusal =>
  refuseWithoutMessage('CustomKeyStoreNotFoundException', `Custom key store ${name} does not exist.`)
export const wrongOrigin = (arn: string, origin: string): Refusal =>
  refuse('UnsupportedOperationException', `${arn} origin is ${origin} which is not valid for this operation.`)
export const wrongUsage = (arn: string, usage: string, operation: string): Refusal =>
  refuse('InvalidKeyUsageException', `${arn} key usage is ${usage} which is not valid for ${operation}.`)
export const unsupported = (message: string): Refusal => refuse('UnsupportedOperationException', message)
/** Uses ValidationException, which every operation can return. */
export const notHere = (what: string): Refusal => invalid(`hsmlab does not have ${what}.`)
export const invalidCiphertext: Refusal = refuseBecause(
  'InvalidCiphertextException',
  '',
  'The ciphertext does not decrypt: the encryption context or the algorithm differs from that of the encryption, or the ciphertext was altered or is not of this KMS.',
  'Give the same encryption context. The AWS CLI needs the ciphertext as bytes, with fileb://, and prints it as Base64.',
)
export const incorrectKey: Refusal = refuseBecause(
  'IncorrectKeyException',
  'The key ID in the request does not identify a CMK that can perform this operation.',
  'The ciphertext was made with another key than the one that the request names.',
  'Name that key, or none: the ciphertext of a symmetric key names its key.',
)
export const dryRun: Refusal = refuse(
  'DryRunOperationException',
  'The request would have succeeded, but the DryRun option is set.',
)
export const limitExceeded = (message: string): Refusal => refuse('LimitExceededException', message)
