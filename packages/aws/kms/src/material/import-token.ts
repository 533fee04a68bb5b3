import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { Base64Codec, fromBase64, parseJson, toBase64, utf8Bytes, utf8Text } from '@hsmlab/base'
import { refuseWithoutMessage } from '../refusals.ts'
import type { Vault } from './vault.ts'

const Content = t.strict({ arn: t.string, algorithm: t.string, validTo: t.number, pkcs8: Base64Codec })

/** The token contains the encrypted wrapping key, so KMS stores nothing until the import. */
export type ImportToken = t.TypeOf<typeof Content>

const NAME = 'import token'

export const sealImportToken = (vault: Vault, token: ImportToken): Uint8Array =>
  fromBase64(vault.seal(NAME, utf8Bytes(JSON.stringify(Content.encode(token)))))

export const openImportToken = (
  vault: Vault,
  bytes: Uint8Array,
  arn: string,
  nowMicros: number,
): Outcome<ImportToken> => {
  const invalid = refuseWithoutMessage('InvalidImportTokenException', 'The import token is not valid for this KMS key.')
  try {
    const content = Content.decode(parseJson(utf8Text(vault.open(NAME, toBase64(bytes)))))
    if (E.isLeft(content) || content.right.arn !== arn) return invalid
    return content.right.validTo < nowMicros
      ? refuse(
          'ExpiredImportTokenException',
          'The import token has expired. Get a new one with GetParametersForImport.',
        )
      : content
  } catch {
    return invalid
  }
}
