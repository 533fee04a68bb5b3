import * as E from 'fp-ts/lib/Either.js'
import { listenerPrivateKey } from '@hsmlab/adapter-node'
import { type Listening, serveTls, type TlsIdentity } from '@hsmlab/adapter-node/local'
import { cliOrPrograms, type ClientProxy, pkcs11Server } from '@hsmlab/client-proxy'
import { ClusterIdCodec } from '@hsmlab/domain'
import { fromBase64 } from '@hsmlab/event-sourcing'
import type { ListenerIdentity } from '@hsmlab/protocol'
import type { ByteServer } from '@hsmlab/ports'
import type { KeyPair } from '@hsmlab/protocol/local'
import type { ListenAddress } from './listen-address.ts'
import type { ServiceHost } from './open-service.ts'
import type { StartFailure } from '../start-failure.ts'

type Needs = Readonly<{
  proxy: ClientProxy
  listenerKey: KeyPair
  gated: (serve: ByteServer) => ByteServer
}>

/** Serves PKCS#11 programs and `cloudhsm-cli` in other containers and on other hosts over TLS, with the same servers as the sockets. */
export const openTlsListener = async (
  { env }: Pick<ServiceHost, 'env'>,
  { host, port }: ListenAddress,
  { proxy, listenerKey, gated }: Needs,
): Promise<E.Either<StartFailure, Listening>> => {
  const storedKey = fromBase64(listenerKey.privateKey)
  /** Clients that are configured for a cluster send its id as the server name. Other clients may send a host name. */
  const identity = async (name?: string): Promise<E.Either<string, TlsIdentity>> => {
    const certified = await proxy.certifyListener(ClusterIdCodec.is(name) ? name : undefined)
    return E.map(({ certificates }: ListenerIdentity) => ({
      privateKey: listenerPrivateKey(storedKey, certificates),
      certificates,
    }))(certified)
  }
  const serve = (certificates: string): ByteServer => {
    const programs = pkcs11Server(proxy, env.logger, env.tracer, { certificates })
    return gated(cliOrPrograms((connection) => proxy.serveCli(connection, { certificates }), programs))
  }
  const refused = (why: string, from: string): void =>
    env.logger.log('warn', `a program on the network could not connect. ${why}`, { from })
  const listening = await serveTls({ host, port, identity, serve, refused })()
  return E.mapLeft((cause): StartFailure => ({ _tag: 'DoorUnavailable', host, port, cause }))(listening)
}
