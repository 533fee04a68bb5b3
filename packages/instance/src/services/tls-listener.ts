import * as E from 'fp-ts/lib/Either.js'
import { listenerPrivateKey, listenerSigner } from '@hsmlab/adapter-node'
import { type ListenAddress, serveTls, type SocketListener, type TlsIdentity } from '@hsmlab/adapter-node/local'
import { fromBase64 } from '@hsmlab/base'
import { cliOrPrograms, type ClientProxy, pkcs11Server } from '@hsmlab/client-proxy'
import type { KeyPair } from '@hsmlab/operator-api'
import type { ByteServer } from '@hsmlab/ports'
import { type ListenerIdentity, listenerStatement } from '@hsmlab/protocol'
import type { StartFailure } from '../start-failure.ts'
import type { ServiceHost } from './open-service.ts'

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
): Promise<E.Either<StartFailure, SocketListener>> => {
  const storedKey = fromBase64(listenerKey.privateKey)
  const identity = async (name?: string): Promise<E.Either<string, TlsIdentity>> => {
    const certified = await proxy.certifyListener(name)
    return E.map(({ certificates }: ListenerIdentity) => ({
      privateKey: listenerPrivateKey(storedKey, certificates),
      certificates,
    }))(certified)
  }
  const signAsListener = listenerSigner(storedKey)
  const serve = (certificates: string, serverName: string): ByteServer => {
    // The program has proved its key in the TLS handshake, and the listener attests that to the HSMs.
    const sign = (statement: Uint8Array): Uint8Array => signAsListener(listenerStatement(statement, certificates))
    const remote = { credentials: certificates === '' ? undefined : { certificates, sign }, serverName }
    const programs = pkcs11Server(proxy, env.logger, env.tracer, remote)
    return gated(cliOrPrograms((connection) => proxy.serveCli(connection, remote), programs))
  }
  const refused = (why: string, from: string): void =>
    env.logger.log('warn', `a program on the network could not connect. ${why}`, { from })
  const listening = await serveTls({ host, port, identity, serve, refused })
  return E.mapLeft((cause): StartFailure => ({ _tag: 'DoorUnavailable', host, port, cause }))(listening)
}
