import * as E from 'fp-ts/lib/Either.js'
import { type Call, refuse } from '@hsmlab/aws-front'
import { change, decided, type Ebs, type Rows, settled } from '../ebs.ts'
import { type Defaults, defaultsAt } from '../state/state.ts'
import { defaultKeyOf } from './wanted-key.ts'

/** "Encryption by default" is set for each account and Region. */
export const defaultRows = (
  ebs: Ebs,
): Rows<
  | 'EnableEbsEncryptionByDefault'
  | 'DisableEbsEncryptionByDefault'
  | 'GetEbsEncryptionByDefault'
  | 'GetEbsDefaultKmsKeyId'
  | 'ModifyEbsDefaultKmsKeyId'
  | 'ResetEbsDefaultKmsKeyId'
> => {
  const defaultsOf = ({ caller }: Call): Defaults => defaultsAt(ebs.log.state(), caller.accountRegion)
  const set = (call: Call, next: (before: Defaults) => Defaults) =>
    change(ebs, (state) => {
      const defaults = next(defaultsAt(state, call.caller.accountRegion))
      return decided([{ type: 'DefaultsSet', ...defaults }], defaults)
    })
  const encryptionView = ({ isEncrypted }: Defaults) => ({ EbsEncryptionByDefault: isEncrypted })
  const keyView = (defaults: Defaults) => ({ KmsKeyId: defaultKeyOf(defaults) })
  const switching = (isEncrypted: boolean) => async (_input: unknown, call: Call) =>
    E.map(encryptionView)(await set(call, (before) => ({ ...before, isEncrypted })))

  return {
    EnableEbsEncryptionByDefault: { run: switching(true) },
    DisableEbsEncryptionByDefault: { run: switching(false) },
    GetEbsEncryptionByDefault: { run: (_input, call) => settled(ebs, E.right(encryptionView(defaultsOf(call)))) },
    GetEbsDefaultKmsKeyId: { run: (_input, call) => settled(ebs, E.right(keyView(defaultsOf(call)))) },
    ModifyEbsDefaultKmsKeyId: {
      run: async ({ KmsKeyId: keyId }, call) => {
        const found = await ebs.kms.describe(keyId, call)
        if (E.isLeft(found)) return refuse('InvalidKmsKey.NotFound', found.left.message)
        const { arn, isSymmetric } = found.right
        if (!isSymmetric) {
          return refuse('InvalidParameterValue', 'Amazon EBS does not support asymmetric KMS keys.')
        }
        return E.map(keyView)(await set(call, (before) => ({ ...before, keyId: arn })))
      },
    },
    ResetEbsDefaultKmsKeyId: {
      run: async (_input, call) =>
        E.map(keyView)(await set(call, ({ account, region, isEncrypted }) => ({ account, region, isEncrypted }))),
    },
  }
}
