import { once } from 'node:events'
import { connect, type NetConnectOpts, type Socket } from 'node:net'
import { connectProgram } from '@hsmlab/scenario/program'
import { freePorts } from '../support/free-ports.ts'
import { type Owner, PIN } from '../support/instance.ts'
import { signedFor } from '../support/raw-aws.ts'
import { callRds, type Scene } from './scene.ts'

/**
 * Work that a test leaves behind. It is opened before the fault. The function that it resolves to runs under the fault, and does not wait
 * for a response. It uses plain sockets, because an SDK would repeat its request after the reset.
 */
export type OpenWork = (t: Owner, scene: Scene) => Promise<() => void>

const nothing = (): void => undefined

const addressOf = (url: string): NetConnectOpts => ({ host: new URL(url).hostname, port: Number(new URL(url).port) })

/** The socket is never read, and ignores a close by the server. */
const dial = async (t: Owner, address: NetConnectOpts): Promise<Socket> => {
  const socket = connect({ ...address, allowHalfOpen: true }).on('error', nothing)
  t.teardown(() => socket.destroy())
  await once(socket, 'connect')
  return socket
}

const head = (request: string, headers: Readonly<Record<string, string | number>>): string =>
  [`${request} HTTP/1.1`, 'host: 127.0.0.1', ...Object.entries(headers).map((each) => each.join(': ')), '', ''].join(
    '\r\n',
  )

const jsonCall = (service: string, target: string, input: object): string => {
  const body = JSON.stringify(input)
  const headers = {
    'x-amz-target': target,
    'content-type': 'application/x-amz-json-1.1',
    'content-length': body.length,
  }
  return head('POST /', { ...signedFor(service), ...headers }) + body
}

const line = (method: string, params: object): string => `${JSON.stringify({ id: 1, method, params })}\n`

const token = ({ env }: Scene) => ({ authorization: `Bearer ${env['HSMLAB_API_TOKEN']}` })

/** Sends each text on a connection of its own. */
const sending =
  (messages: (scene: Scene) => ReadonlyArray<readonly [NetConnectOpts, string | Uint8Array]>): OpenWork =>
  async (t, scene) => {
    const all = await Promise.all(messages(scene).map(async ([to, bytes]) => [await dial(t, to), bytes] as const))
    return () => all.forEach(([socket, bytes]) => void socket.write(bytes))
  }

const listeners = ({ ready, listen }: Scene) => ({
  aws: addressOf(ready.endpoint),
  api: addressOf(ready.console),
  pkcs11: { path: ready.pkcs11Socket },
  cli: { path: ready.clientSocket },
  control: { path: ready.controlSocket },
  network: { host: listen, port: 2223 },
})

const TLS_HANDSHAKE = Uint8Array.of(0x16, 3, 1)

export const OPEN_WORK = {
  'idle connections': sending((scene) => Object.values(listeners(scene)).map((address) => [address, ''])),
  'an unread download': async (t, { ready }) => {
    const socket = await dial(t, addressOf(ready.endpoint))
    socket.write(head('GET /kept/large', signedFor('s3')))
    await once(socket, 'readable')
    return nothing
  },
  'half-sent requests': sending((scene) => {
    const { aws, api, pkcs11, cli, control, network } = listeners(scene)
    return [
      [aws, `${head('PUT /kept/half', { ...signedFor('s3'), 'content-length': 1 << 20 })}half`],
      [aws, jsonCall('kms', 'TrentService.CreateKey', {}).slice(0, -1)],
      [aws, 'GET /metrics HT'],
      [aws, TLS_HANDSHAKE],
      [api, `${head('POST /v1/faults', { ...token(scene), 'content-length': 100 })}{`],
      [pkcs11, Uint8Array.of(1, 0, 0, 0, 16)],
      [cli, '{"id":'],
      [control, '{"id":'],
      [network, TLS_HANDSHAKE],
    ]
  }),
  'AWS calls': sending((scene) => {
    const { aws } = listeners(scene)
    return [
      jsonCall('kms', 'TrentService.CreateKey', {}),
      jsonCall('kms', 'TrentService.Encrypt', { KeyId: 'alias/hsmlab', Plaintext: 'AAAA' }),
      jsonCall('cloudhsm', 'BaldrApiService.CreateHsm', {
        ClusterId: scene.ready.clusters[0]?.clusterId,
        AvailabilityZone: 'us-east-1b',
      }),
      `${head('PUT /kept/new', { ...signedFor('s3'), 'content-length': 3, 'x-amz-server-side-encryption': 'aws:kms' })}new`,
      head('GET /metrics', {}),
    ].map((text) => [aws, text])
  }),
  'PKCS#11 calls': async (t, { ready }) => {
    const program = await connectProgram(ready.pkcs11Socket)
    t.teardown(program.close)
    const [first, second] = [await program.openSession(), await program.openSession()]
    await program.login(first, PIN)
    const [, key] = await program.generateEc(first, { CKA_TOKEN: true })
    return () => {
      void program.signDigest(first, key, new Uint8Array(32)).catch(nothing)
      void program.generateEc(second, { CKA_TOKEN: true }).catch(nothing)
    }
  },
  'operator calls and streams': sending((scene) => {
    const { api, control } = listeners(scene)
    return [
      [api, head('GET /v1/status', token(scene))],
      [control, line('audit', { from: 0, follow: true })],
      [control, line('clockForward', { millis: 86_400_000 })],
    ]
  }),
  'a queued checkpoint': sending((scene) => [[listeners(scene).control, line('checkpoint', { name: 'queued' })]]),
} as const satisfies Readonly<Record<string, OpenWork>>

/** Needs PostgreSQL. Its key is in the HSMs, so faults hold up its start. */
const createDatabase = async (scene: Scene, name: string): Promise<void> => {
  const [port] = await freePorts(1)
  const created = await callRds(scene, 'CreateDBInstance', {
    DBInstanceIdentifier: name,
    Engine: 'postgres',
    DBInstanceClass: 'db.t4g.micro',
    AllocatedStorage: '20',
    MasterUsername: 'owner',
    MasterUserPassword: 'pass-word-1',
    Port: String(port),
    StorageEncrypted: 'true',
    KmsKeyId: 'alias/hsmlab',
  })
  if (!created.includes('<DBInstanceStatus>creating')) throw new Error(created)
}

export const startingDatabase: OpenWork = async (_, scene) => {
  await createDatabase(scene, 'starting')
  return nothing
}
