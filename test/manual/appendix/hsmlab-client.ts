import { filesUnder } from '../../support/repository.ts'
import { declarationSections } from '../declarations.ts'

const INTRODUCTION = `# hsmlab/client

This page has the declarations of \`hsmlab/client\`, which works with \`import\` and \`require\`.`

const NAMES = [
  'connect',
  'ConnectOptions',
  'PemSource',
  'Client',
  'KeyOptions',
  'KeyUsage',
  'KeyFilter',
  'SignatureOptions',
  'HsmKey',
  'FoundKey',
  'Bytes',
  'KeyPairType',
  'SecretKeyType',
  'UnwrappedKeyType',
  'SigningAlgorithm',
  'DigestSigningAlgorithm',
  'EncryptionAlgorithm',
  'WrappingAlgorithm',
  'HashBits',
  'HsmError',
  'HsmErrorCode',
]

export default (): string => `${INTRODUCTION}\n\n${declarationSections(filesUnder('packages/node-client/src'), NAMES)}`
