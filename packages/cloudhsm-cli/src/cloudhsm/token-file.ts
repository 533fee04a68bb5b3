import { writeFile } from 'node:fs/promises'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { readNamedFile, tryFile, withHome } from '@hsmlab/adapter-node/local'
import { type Base64, Base64Codec, type Json, struct } from '@hsmlab/base'
import type { QuorumService } from '@hsmlab/domain/hsm'
import { ApprovalSignature } from '@hsmlab/protocol'
import { problemText } from '@hsmlab/user-files'
import { misfitOf, readJson } from '@hsmlab/user-files/json'

const VERSION = '2.0'

/** A token file for MFA ("Token file reference for MFA"). Registration tokens also have `approval_data`. */
const SignedTokens = t.strict({
  tokens: t.readonlyArray(struct({ unsigned: Base64Codec, signed: Base64Codec }, { approval_data: Base64Codec })),
})
export type SignedToken = t.TypeOf<typeof SignedTokens>['tokens'][number]

/** A quorum token, which other users approve ("User management with quorum authentication enabled"). */
const ApprovalFile = t.strict({ approval_data: Base64Codec, signatures: t.readonlyArray(ApprovalSignature) })
export type ApprovalFile = t.TypeOf<typeof ApprovalFile>

/** The values of the member `service`. Only the first one appears in AWS's samples. */
const SERVICE_TEXTS: Readonly<Record<QuorumService, string>> = {
  user: 'user-management',
  quorum: 'quorum-management',
  cluster: 'cluster-management',
  'key-management': 'key-management',
  'key-usage': 'key-usage',
}

/** All users may read the file, because others sign it. It holds no secret. */
const write = (path: string, file: object): Promise<E.Either<string, void>> =>
  tryFile(`Cannot write ${path}`, () =>
    writeFile(withHome(path), JSON.stringify({ version: VERSION, ...file }, undefined, 2)),
  )

/** Removes white space from signatures, because `openssl base64` inserts line breaks. */
const withoutBlanks = (value: Json): unknown =>
  JSON.parse(JSON.stringify(value), (_, each: unknown) =>
    typeof each === 'string' ? each.replaceAll(/\s/g, '') : each,
  )

const read = async <A>(path: string, codec: t.Type<A, unknown>): Promise<E.Either<string, A>> => {
  const text = await readNamedFile(path)
  if (E.isLeft(text)) return text
  const json = readJson(text.right)
  if (E.isLeft(json)) return E.left(problemText(path, [json.left]))
  const { value, lineAt } = json.right
  const misfit = (errors: t.Errors): string => problemText(path, [misfitOf(errors, lineAt)])
  return E.mapLeft(misfit)(codec.decode(withoutBlanks(value)))
}

/** The tokens that the user must sign: one for each HSM, or one for a registration. */
export const writeUnsigned = (
  path: string,
  tokens: ReadonlyArray<Readonly<{ approval_data?: Base64; unsigned: Base64 }>>,
): Promise<E.Either<string, void>> => write(path, { tokens: tokens.map((token) => ({ ...token, signed: '' })) })

export const readSigned = async (path: string): Promise<E.Either<string, ReadonlyArray<SignedToken>>> =>
  E.map(({ tokens }: t.TypeOf<typeof SignedTokens>) => tokens)(await read(path, SignedTokens))

export const writeApprovalFile = (
  path: string,
  service: QuorumService,
  keyReference: string | undefined,
  approvalData: Base64,
  token: Base64,
): Promise<E.Either<string, void>> =>
  write(path, {
    service: SERVICE_TEXTS[service],
    ...(keyReference === undefined ? {} : { key_reference: keyReference }),
    approval_data: approvalData,
    token,
    signatures: [],
  })

export const readApprovalFile = (path: string): Promise<E.Either<string, ApprovalFile>> => read(path, ApprovalFile)
