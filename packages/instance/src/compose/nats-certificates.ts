import { join } from 'node:path'
import { createCa, issueServerCertificate, systemClock } from '@hsmlab/adapter-node'
import { readFileIfAny, writeCertificate, writeSecretFile } from '@hsmlab/adapter-node/local'

export type NatsCa = Readonly<{ certificate: string; privateKey: string }>

/** The CA of the NATS servers, from the operator's folder `root`. It is created once, and certifies nothing else. */
export const natsCa = async (root: string): Promise<NatsCa> => {
  const [keyPath, certificatePath] = [join(root, 'nats', 'ca', 'ca.key'), join(root, 'nats', 'ca', 'ca.crt')]
  const [privateKey, certificate] = [await readFileIfAny(keyPath), await readFileIfAny(certificatePath)]
  if (privateKey !== undefined && certificate !== undefined) return { privateKey, certificate }
  const created = createCa('hsmlab NATS CA', systemClock.wallMicros())
  await writeSecretFile(keyPath, created.privateKey)
  await writeCertificate(certificatePath, created.certificate)
  return created
}

/** Writes a new key, and a certificate for `names`, to a NATS server's folder. */
export const certifyNatsServer = async (ca: NatsCa, folder: string, names: ReadonlyArray<string>): Promise<void> => {
  const { certificate, privateKey } = issueServerCertificate(ca, names, systemClock.wallMicros())
  await writeCertificate(join(folder, 'ca.crt'), ca.certificate)
  await writeSecretFile(join(folder, 'server.pem'), `${certificate}\n${privateKey}`)
}
