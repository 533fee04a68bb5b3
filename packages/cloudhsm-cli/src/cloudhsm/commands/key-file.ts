import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { readPemFile } from '@hsmlab/adapter-node/local'
import { fromBase64, toBase64 } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import type { CliCommand, CommandContext, CommandResult } from '../command.ts'
import type { CliArguments, CliOption } from '../../syntax/syntax.ts'
import { textOf } from '../../syntax/given.ts'
import { isFolder, makeFolder, writeBytes } from '../files.ts'
import { templateOf } from '../key/new-key.ts'
import { PUBLIC_KEY_KINDS, publicKeyOf } from '../key/public-key.ts'
import { pemText } from '../key/pem-text.ts'
import { keyView, type LocalKeyView } from '../key/view.ts'
import { attributes, CLUSTER_ID, filter, label } from '../options.ts'
import { ask } from './ask.ts'
import { isReferenceEncoding, REFERENCE_ENCODINGS, referenceText } from './reference-file.ts'
import { findKeys, selectKey } from './select-key.ts'

/** The encoding for the Windows key storage provider. */
const KSP = 'ksp-key-reference'

const GENERATED = { message: 'Successfully generated key file' }

const importPem = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const kind = textOf(args, 'key-type-class') === 'rsa-public' ? 'rsa-public' : 'ec-public'
  const pem = await readPemFile(textOf(args, 'path') ?? '', 'publicKey')
  if (E.isLeft(pem)) return pem
  const value = publicKeyOf(pem.right, kind)
  if (E.isLeft(value)) return value
  const template = templateOf(args, {}, { CKA_CLASS: 'CKO_PUBLIC_KEY', CKA_KEY_TYPE: PUBLIC_KEY_KINDS[kind].keyType })
  if (E.isLeft(template)) return template
  const created = await ask(context, 'importKey', { template: template.right, value: toBase64(value.right) })
  return E.isLeft(created)
    ? created
    : E.right({ key: keyView(created.right.key), message: 'Successfully imported key' })
}

const ENCODING: CliOption = {
  name: 'encoding',
  value: 'ENCODING',
  summary: 'Format of the file',
  required: true,
  choices: ['pem', ...REFERENCE_ENCODINGS],
  meanings: {
    pem: 'The public key itself',
    'reference-pem': 'A reference to a private RSA or EC key, for the OpenSSL engine and provider',
    'cloudhsm-reference-pem': 'The same for keys of all types, for the OpenSSL provider alone',
    [KSP]: "The same. hsmlab's key storage provider needs no file: it opens keys by their labels",
  },
}

const fileText = async (
  context: CommandContext,
  encoding: string,
  { key }: LocalKeyView,
): Promise<E.Either<string, string>> => {
  if (context.login()?.role === 'admin') {
    // Strict mode refuses this search, because the command is for crypto users.
    const search = { filter: { handle: key.handle }, skip: 0, limit: 1, needsCryptoUser: true }
    const allowed = await ask(context, 'findKeys', search)
    if (E.isLeft(allowed)) return allowed
  }
  if (isReferenceEncoding(encoding)) return referenceText(context, encoding, key)
  if (key.attributes.CKA_CLASS !== 'CKO_PUBLIC_KEY') return E.left('Encoding pem works only with public keys')
  const value = await ask(context, 'revealKey', { handle: key.handle })
  return E.isLeft(value) ? value : E.right(pemText('PUBLIC KEY', fromBase64(value.right.value)))
}

const writeKey = async (
  context: CommandContext,
  encoding: string,
  key: LocalKeyView,
  path: string,
): Promise<E.Either<string, void>> => {
  const text = await fileText(context, encoding, key)
  return E.isLeft(text) ? text : writeBytes(path, text.right)
}

/** More than a cluster can hold. */
const KEYS_MAX = 1_000_000

/** Writes one file for each private key, named after its key reference. */
const writeAllKeys = async (context: CommandContext, folder: string): Promise<CommandResult> => {
  const found = await findKeys(context, { attributes: { CKA_CLASS: 'CKO_PRIVATE_KEY' } }, 0, KEYS_MAX)
  if (E.isLeft(found)) return found
  const { keys } = found.right
  const created = await makeFolder(folder)
  if (E.isLeft(created)) return created
  for (const key of keys) {
    const written = await writeKey(context, KSP, key, join(folder, handleText(key.key.handle)))
    if (E.isLeft(written)) return written
  }
  return E.right(GENERATED)
}

const generateFile = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const [encoding, path] = [textOf(args, 'encoding') ?? '', textOf(args, 'path') ?? '']
  if (args['all'] === true) {
    return encoding === KSP ? writeAllKeys(context, path) : E.left(`--all works only with --encoding ${KSP}`)
  }
  const key = await selectKey(context, args, undefined)
  if (E.isLeft(key)) return key
  const isInFolder = encoding === KSP && (await isFolder(path))
  const file = isInFolder ? join(path, handleText(key.right.key.handle)) : path
  const written = await writeKey(context, encoding, key.right, file)
  return E.isLeft(written) ? written : E.right(GENERATED)
}

export const keyFileCommands: ReadonlyArray<CliCommand> = [
  {
    path: ['key', 'generate-file'],
    summary: 'Write a public key, or a reference to a private key, to a file',
    needsLogin: true,
    options: [
      CLUSTER_ID,
      ENCODING,
      { name: 'path', value: 'PATH', summary: 'File to write', required: true },
      { ...filter('filter', 'The key'), group: 'keys' },
      {
        name: 'all',
        value: '',
        summary: `All private keys, into the folder PATH; only with ${KSP}`,
        flag: true,
        group: 'keys',
      },
    ],
    run: generateFile,
  },
  {
    path: ['key', 'import', 'pem'],
    summary: 'Import a public key from a PEM file',
    needsLogin: true,
    options: [
      CLUSTER_ID,
      { name: 'path', value: 'PATH', summary: 'File with the key', required: true },
      label('label', 'new key'),
      {
        name: 'key-type-class',
        value: 'KEY_TYPE_CLASS',
        summary: 'Type and class of the key',
        required: true,
        choices: Object.keys(PUBLIC_KEY_KINDS),
      },
      attributes('attributes', 'IMPORT_KEY_ATTRIBUTES', 'new key'),
    ],
    run: importPem,
  },
]
