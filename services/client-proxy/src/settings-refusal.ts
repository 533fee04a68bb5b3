import * as E from 'fp-ts/lib/Either.js'
import { HOSTNAME_PLACEHOLDER } from '@hsmlab/client'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import {
  type ClientTool,
  type HasCertificateVerifier,
  type HasClock,
  type Leniency,
  ruleNote,
  type Strictness,
} from '@hsmlab/ports'
import { pemBlocks, pemText } from '@hsmlab/user-files'
import type { SelectedCluster } from './cluster-selector.ts'

/** The properties of settings that AWS's client may refuse. */
export type SettingsDefects = Readonly<{
  /** The configured CA file, unless a TLS handshake has verified it. Left: why it has no certificate. */
  unverifiedCa: Readonly<{ path: string; content: E.Either<string, string> }> | undefined
  /** A configure tool has written into the client's installation, but this client has no address. */
  missingAddress?: Readonly<{ configuredTools: ReadonlyArray<ClientTool>; hasOnlyCa: boolean }> | undefined
  hasHalfCertificate: boolean
  hasCertificateInCode: boolean
  isOneOfSeveral: boolean
  /** The cluster was not configured by its id. */
  lacksId: boolean
}>

type Env = HasCertificateVerifier & HasClock

/** As in a TLS handshake, the file may hold any certificate of the chain, or a renewed certificate of the CA. */
const isAnchored = ({ certificates, clock }: Env, chain: string, file: string): boolean => {
  const anchors = pemBlocks(file).map(pemText)
  const links = pemBlocks(chain).map(pemText)
  return (
    links.some((link) => anchors.includes(link)) ||
    links.some((link) =>
      anchors.some((anchor) => E.isRight(certificates.verifyChain(link, anchor, clock.wallMicros()))),
    )
  )
}

const caProblem = async (env: Env, { client, defects, identity }: SelectedCluster): Promise<string | undefined> => {
  if (defects.unverifiedCa === undefined || identity === undefined) return undefined
  const { path, content } = defects.unverifiedCa
  if (E.isLeft(content)) return `The client has no CA certificate: ${content.left}.`
  if (isAnchored(env, identity.customerCa, content.right)) return undefined
  if (isAnchored(env, await identity.chain(), content.right)) return undefined
  return `The CA in ${path} did not sign the certificate of ${client.clusterId()}.`
}

const failed = (rule: Leniency, cause: string, fix: string): Rejection =>
  rejection('CKR_GENERAL_ERROR', `${cause} ${ruleNote(rule)}`, fix)

/** In strict mode, refuses settings with which a program would not start on AWS. Otherwise the profile counts them. */
export const settingsRefusal = async (
  env: Env,
  cluster: SelectedCluster,
  { refuses, noteExtension }: Strictness,
): Promise<Rejection | undefined> => {
  const { client, defects, tool } = cluster
  const clusterId = client.clusterId() ?? 'ID'
  const selection = defects.isOneOfSeveral ? ` --cluster-id ${clusterId}` : ''
  const { missingAddress } = defects
  if (missingAddress?.hasOnlyCa === true) noteExtension('cluster-by-ca')
  else if (missingAddress !== undefined && refuses('client-address'))
    return failed(
      'client-address',
      `Config key hostname has invalid value ${HOSTNAME_PLACEHOLDER}. ${missingAddress.configuredTools.map((each) => `configure-${each}`).join(' and ')} changed this installation, and each of its clients needs its own address.`,
      `Set it with: configure-${tool} --cluster-id ${clusterId}`,
    )
  const problem = await caProblem(env, cluster)
  if (problem !== undefined && refuses('cluster-ca'))
    return failed(
      'cluster-ca',
      problem,
      `The cluster's CA is in the data folder, as clusters/${clusterId}/customerCA.crt. Name it with: configure-${tool} --hsm-ca-cert FILE${selection}`,
    )
  if (defects.hasCertificateInCode && refuses('certificate-in-code'))
    return failed(
      'certificate-in-code',
      "withClientCertPath and withClientKeyPath are hsmlab's own methods. AWS documents none for a client certificate.",
      'Put the certificate into cloudhsm-jce.cfg, and create the provider without a configuration.',
    )
  if (defects.hasHalfCertificate && refuses('half-client-certificate'))
    return failed(
      'half-client-certificate',
      'The settings have only one of the client certificate and its key.',
      `Name both with: configure-${tool} --client-cert-hsm-tls-file FILE --client-key-hsm-tls-file FILE`,
    )
  if (tool === 'cli' && defects.isOneOfSeveral && defects.lacksId && refuses('cluster-without-id'))
    return failed(
      'cluster-without-id',
      `${clusterId} was configured without its id, so it cannot be selected among several clusters.`,
      `Add it with: configure-${tool} add-cluster --cluster-id ${clusterId}`,
    )
  return undefined
}
