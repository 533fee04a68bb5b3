import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import type { Seal } from '../state/events.ts'
import type { Defaults } from '../state/state.ts'

/** "Amazon EBS uses the AWS managed key aws/ebs", unless the account has set another default key. */
const MANAGED_KEY = 'alias/aws/ebs'
export const defaultKeyOf = ({ keyId = MANAGED_KEY }: Defaults): string => keyId

type EncryptionRequest = Readonly<{ Encrypted?: boolean | undefined; KmsKeyId?: string | undefined }>

/** Whether a new volume or snapshot copy is encrypted. It always is if its source is encrypted. */
export const isToEncrypt = ({ Encrypted }: EncryptionRequest, defaults: Defaults, source: Seal | undefined): boolean =>
  Encrypted === true || defaults.isEncrypted || source !== undefined

/** Refuses invalid combinations of encryption parameters. */
export const checkEncryptionRequest = (
  request: EncryptionRequest,
  defaults: Defaults,
  source: Seal | undefined,
): Outcome<void> => {
  if (request.KmsKeyId !== undefined && !isToEncrypt(request, defaults, source)) {
    return refuse('InvalidParameterDependency', 'The parameter KmsKeyId requires the parameter Encrypted to be set.')
  }
  if (request.Encrypted === false && source !== undefined) {
    return refuse(
      'InvalidParameterCombination',
      'What comes from an encrypted snapshot is encrypted: leave out Encrypted.',
    )
  }
  return E.right(undefined)
}
