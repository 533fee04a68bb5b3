import { createPrivateKey, type KeyObject, sign, X509Certificate } from 'node:crypto'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import type { ClientFiles, ClientTool } from '@hsmlab/ports'
import { appendLogLine } from './log-file.ts'
import { namedPath, readNamedFileIfAny } from './named-file.ts'
import { type PemContent, readPemFile } from './pem-file.ts'

/** The path of a client tool's configuration in a data folder. */
export const clientConfigurationPath = (dataDirectory: string, tool: ClientTool): string =>
  join(dataDirectory, 'etc', `cloudhsm-${tool}.cfg`)

/** Parses a private key in PEM. Returns `undefined` if it does not match the certificate. */
export const keyOfCertificate = (certificate: string, key: string): KeyObject | undefined => {
  try {
    const privateKey = createPrivateKey(key)
    return new X509Certificate(certificate).checkPrivateKey(privateKey) ? privateKey : undefined
  } catch {
    return undefined
  }
}

/**
 * Accesses `<data>/etc/cloudhsm-*.cfg` and the certificates and logs that those files name. Paths in a configuration are relative to the
 * data folder. If given, `configurationFile` is read instead of the default files.
 */
export const clientFiles = (dataDirectory: string, configurationFile?: string): ClientFiles => {
  const pem = (path: string, content: PemContent) => readPemFile(namedPath(path, dataDirectory), content)
  return {
    configuration: (tool, path = configurationFile) =>
      readNamedFileIfAny(path ?? clientConfigurationPath(dataDirectory, tool)),
    certificate: (path) => pem(path, 'certificate'),
    credentials: async (certificatePath, keyPath) => {
      const certificates = await pem(certificatePath, 'certificate')
      if (E.isLeft(certificates)) return certificates
      const text = await pem(keyPath, 'privateKey')
      if (E.isLeft(text)) return text
      const key = keyOfCertificate(certificates.right, text.right)
      if (key === undefined) return E.left(`The key ${keyPath} is not that of the certificate ${certificatePath}`)
      return E.right({ certificates: certificates.right, sign: (message) => sign('sha256', message, key) })
    },
    appendLog: (path, interval, line) => appendLogLine(namedPath(path, dataDirectory), interval, line),
  }
}
