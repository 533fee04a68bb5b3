import * as E from 'fp-ts/lib/Either.js'
import type { ClientMethods, LocalHandlers } from '@hsmlab/operator-api'
import { refuse } from '@hsmlab/pkcs11'
import { refusedBy } from '@hsmlab/ports'
import { type Applications, applicationCaller, nothing } from './client-socket.ts'

type MtlsMethod = 'mtls' | 'registerTrustAnchor' | 'deregisterTrustAnchor' | 'setMtlsLevel'

/** A known issue of hsm2m.medium. AWS publishes no message for it. */
const DER_REFUSED = E.left({
  code: 'CKR_ARGUMENTS_BAD',
  message: 'A trust anchor must be in PEM format, but the file is in DER format.',
  cure: 'Convert the certificate to PEM format.',
})

export const mtlsHandlers = (applications: Applications): Pick<LocalHandlers<ClientMethods>, MtlsMethod> => {
  const ask = applicationCaller(applications)
  return {
    mtls: ({ clusterId, listsAnchors = false }) =>
      ask(clusterId, async ({ mtls, loggedIn }) =>
        listsAnchors || loggedIn() !== undefined
          ? mtls.policy()
          : refuse('CKR_USER_NOT_LOGGED_IN', 'Nobody is logged in.'),
      ),
    registerTrustAnchor: async ({ clusterId, certificate, isDer = false }) => {
      if (isDer && applications.strictness().refuses('der-trust-anchor'))
        return refusedBy('der-trust-anchor', DER_REFUSED)
      const registered = await ask(clusterId, ({ mtls }) => mtls.register(certificate))
      return E.isLeft(registered) ? registered : E.right({ reference: registered.right })
    },
    deregisterTrustAnchor: async ({ clusterId, reference }) =>
      nothing(await ask(clusterId, ({ mtls }) => mtls.deregister(reference))),
    setMtlsLevel: async ({ clusterId, level }) => nothing(await ask(clusterId, ({ mtls }) => mtls.setLevel(level))),
  }
}
