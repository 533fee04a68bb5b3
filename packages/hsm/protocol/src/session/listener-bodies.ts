import * as t from 'io-ts'
import { MtlsPolicy } from '@hsmlab/domain/hsm'
import { EMPTY_REQUEST, json } from './body-codec.ts'

/**
 * The certificates of the instance's TLS listener, and the clients that it must admit. `certificates`: PEM, the listener's
 * own first, then the cluster's. The HSM certifies only the key that its hsm-node was given, so anybody may ask.
 */
export const ListenerIdentity = t.strict({ certificates: t.string, mtls: MtlsPolicy })
export type ListenerIdentity = t.TypeOf<typeof ListenerIdentity>

export const CERTIFY_LISTENER = { request: EMPTY_REQUEST, reply: json(ListenerIdentity) }
