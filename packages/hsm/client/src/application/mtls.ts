import * as E from 'fp-ts/lib/Either.js'
import { consensusOf, type MtlsPolicy, type TrustAnchor } from '@hsmlab/domain/hsm'
import { refuse } from '@hsmlab/pkcs11'
import { refusedBy } from '@hsmlab/ports'
import type { ClientResult } from '../api.ts'
import type { ClusterAnchor, Mtls } from '../mtls-api.ts'
import type { ApplicationState } from '../state.ts'
import { askOnSession, changeAll, changeEach } from './change-all.ts'
import { isOpen } from './hsm-sessions.ts'
import { combineResults } from './combine-results.ts'
import { successfulAnswers, askAll } from './users.ts'

/** Two anchors are equal if reference and certificate are equal. */
const mergeAnchors = (policies: ReadonlyArray<MtlsPolicy>): ReadonlyArray<ClusterAnchor> => {
  const names = new Set(policies.flatMap(({ anchors }) => anchors.map((anchor) => JSON.stringify(anchor))))
  return [...names].flatMap((name) => {
    const found = policies.flatMap(({ anchors }) => anchors.filter((anchor) => JSON.stringify(anchor) === name))
    const [first] = found
    const coverage = found.length === policies.length ? 'full' : 'inconsistent'
    return first === undefined ? [] : [{ ...first, coverage } as const]
  })
}

const policies = async (application: ApplicationState): ClientResult<ReadonlyArray<MtlsPolicy>> => {
  const answers = await askAll(application, isOpen, (hsmSession, within) =>
    askOnSession(application, hsmSession, 'mtlsPolicy', {}, within),
  )
  return E.isLeft(answers) ? answers : successfulAnswers(answers.right)
}

/** Chooses an anchor's reference, which must be the same on all HSMs: its existing reference, or one that no HSM uses. */
const referenceFor = (certificate: string, known: ReadonlyArray<TrustAnchor>): number => {
  const standing = known.find((anchor) => anchor.certificate === certificate)
  let free = 1
  while (known.some(({ reference }) => reference === free)) free += 1
  return standing?.reference ?? free
}

/** Measured with Client SDK 5.18 (RadiumGu/pix-proxy-samples). The command fails although it repairs the HSMs that lack the anchor. */
const ALREADY_INSTALLED = refuse(
  'CKR_FUNCTION_FAILED',
  'Trust anchor is already installed in Hsm.',
  'Every reachable HSM has the anchor now. List the trust anchors before you register one, or accept this error.',
)

const register = async (application: ApplicationState, certificate: string): ClientResult<number> => {
  const found = await policies(application)
  if (E.isLeft(found)) return found
  const known = found.right.flatMap(({ anchors }) => anchors)
  const reference = referenceFor(certificate, known)
  const answers = await changeEach(application, 'registerTrustAnchor', { certificate, reference })
  if (E.isLeft(answers)) return answers
  const combined = combineResults('The trust anchor was registered', answers.right, {
    subject: 'the cluster',
    application,
  })
  if (E.isLeft(combined)) return combined
  const isRepeated = known.some((anchor) => anchor.certificate === certificate)
  if (isRepeated && application.strictness.refuses('repeated-trust-anchor'))
    return refusedBy('repeated-trust-anchor', ALREADY_INSTALLED)
  return E.map((given: ReadonlyArray<Readonly<{ reference: number }>>) => given[0]?.reference ?? 0)(
    successfulAnswers(answers.right),
  )
}

export const mtlsOf = (application: ApplicationState): Mtls => ({
  policy: async () => {
    const given = await policies(application)
    if (E.isLeft(given)) return given
    return E.right({ level: consensusOf(given.right.map(({ level }) => level)), anchors: mergeAnchors(given.right) })
  },
  register: (certificate) => register(application, certificate),
  deregister: (reference) =>
    changeAll(application, 'The trust anchor was deregistered', 'deregisterTrustAnchor', { reference }),
  setLevel: (level) => changeAll(application, 'The enforcement was set', 'setMtlsLevel', { level }),
})
