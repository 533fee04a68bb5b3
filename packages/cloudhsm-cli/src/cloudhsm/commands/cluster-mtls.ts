import * as E from 'fp-ts/lib/Either.js'
import type * as t from 'io-ts'
import { readCertificateFile } from '@hsmlab/adapter-node/local'
import { MtlsLevel } from '@hsmlab/domain/hsm'
import type { LocalAnchor } from '@hsmlab/operator-api'
import type { CliArguments, CliOption } from '../../syntax/syntax.ts'
import { decodedOf, textOf } from '../../syntax/given.ts'
import type { CliCommand, CommandContext, CommandResult } from '../command.ts'
import { CLUSTER_ID } from '../options.ts'
import { APPROVAL, handInApproval } from './approval.ts'
import { ask } from './ask.ts'

const referenceText = (reference: number): string => `0x${reference.toString(16).padStart(2, '0')}`

const anchorView = ({ reference, certificate, coverage }: t.TypeOf<typeof LocalAnchor>) => ({
  'certificate-reference': referenceText(reference),
  certificate,
  'cluster-coverage': coverage,
})

const register = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const certificate = await readCertificateFile(textOf(args, 'path') ?? '')
  if (E.isLeft(certificate)) return certificate
  const approved = await handInApproval(context, args)
  if (E.isLeft(approved)) return approved
  const registered = await ask(context, 'registerTrustAnchor', certificate.right)
  if (E.isLeft(registered)) return registered
  const anchor = { ...registered.right, certificate: certificate.right.certificate, coverage: 'full' as const }
  return E.right({ trust_anchor: anchorView(anchor) })
}

const deregister = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const reference = Number(/^(?:0x[0-9a-f]{1,16}|\d{1,16})$/i.exec(textOf(args, 'certificate-reference') ?? '')?.[0])
  if (!Number.isSafeInteger(reference))
    return E.left('Invalid value for --certificate-reference: expected a listed reference, such as 0x01 or 1')
  const approved = await handInApproval(context, args)
  if (E.isLeft(approved)) return approved
  const gone = await ask(context, 'deregisterTrustAnchor', { reference })
  if (E.isLeft(gone)) return gone
  return E.right({ message: `Trust anchor with reference ${referenceText(reference)} deregistered successfully` })
}

const LEVEL_TEXTS: Readonly<Record<MtlsLevel, string>> = { none: 'None', cluster: 'Cluster' }

const setEnforcement = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const level = decodedOf(args, 'level', MtlsLevel, 'none or cluster')
  if (E.isLeft(level)) return level
  const approved = await handInApproval(context, args)
  if (E.isLeft(approved)) return approved
  const set = await ask(context, 'setMtlsLevel', { level: level.right })
  return E.isLeft(set)
    ? set
    : E.right({ message: `Mtls enforcement level set to ${LEVEL_TEXTS[level.right]} successfully` })
}

const required = (name: string, summary: string, choices?: ReadonlyArray<string>): CliOption => ({
  name,
  value: name.toUpperCase().replaceAll('-', '_'),
  summary,
  required: true,
  ...(choices && { choices }),
})

const mtls = (verb: string): ReadonlyArray<string> => ['cluster', 'mtls', verb]

export const clusterMtlsCommands: ReadonlyArray<CliCommand> = [
  {
    path: mtls('register-trust-anchor'),
    summary: 'Trust client certificates of this CA',
    needsLogin: true,
    options: [CLUSTER_ID, required('path', 'PEM file of the root, or of intermediates with the root last'), APPROVAL],
    run: register,
  },
  {
    path: mtls('deregister-trust-anchor'),
    summary: 'Stop trusting the client certificates of a CA',
    needsLogin: true,
    options: [CLUSTER_ID, required('certificate-reference', 'Its reference, hexadecimal or decimal'), APPROVAL],
    run: deregister,
  },
  {
    path: mtls('list-trust-anchors'),
    summary: 'List the CAs whose client certificates are trusted',
    needsLogin: false,
    options: [CLUSTER_ID],
    run: async (context) => {
      const found = await ask(context, 'mtls', { listsAnchors: true })
      return E.isLeft(found) ? found : E.right({ trust_anchors: found.right.anchors.map(anchorView) })
    },
  },
  {
    path: mtls('get-enforcement'),
    summary: 'Show whether clients need a certificate',
    needsLogin: true,
    options: [CLUSTER_ID],
    run: async (context) => {
      const found = await ask(context, 'mtls', {})
      return E.isLeft(found) ? found : E.right({ 'mtls-enforcement-level': found.right.level })
    },
  },
  {
    path: mtls('set-enforcement'),
    summary: 'Set whether clients need a certificate',
    needsLogin: true,
    options: [CLUSTER_ID, required('level', 'cluster: they do', ['none', 'cluster']), APPROVAL],
    run: setEnforcement,
  },
]
