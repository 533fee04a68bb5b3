import { randomInt } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { opensslEngine, systemRandom } from '@hsmlab/adapter-node'
import { type SocketListener, serveTls, serveUnixSocket } from '@hsmlab/adapter-node/local'
import type { ClusterMode } from '@hsmlab/crypto'
import { DEFAULT_SETTINGS, openCryptoki } from '@hsmlab/pkcs11-server'
import { type CallListener, servePkcs11 } from '@hsmlab/pkcs11-server/p11-kit'
import { type SoftCluster, softCluster } from '@hsmlab/pkcs11-server/soft-token'
import type { ByteServer, CallWatch, ProgramLoss } from '@hsmlab/ports'
import { memoryLogger } from '@hsmlab/ports/memory'
import { makeIdentity } from './identity.ts'
import { makeFolder } from './native.ts'

/** How programs connect to hsmlab: locally, or from another host. */
export const TRANSPORT_KINDS = ['socket', 'network'] as const
export type TransportKind = (typeof TRANSPORT_KINDS)[number]

/** A soft cluster behind a PKCS#11 socket, with a server that can be stopped and restarted. */
export type TokenServer = Readonly<{
  socket: string
  /** The environment variables that point the module at the server. */
  env: Readonly<Record<string, string>>
  /** The cluster, for checking state that programs cannot see. */
  cluster: SoftCluster
  /** Passwords by user. */
  users: Record<string, string>
  /** The number of messages received so far. For a program that waits for each response, this is the number of round trips. */
  messages: () => number
  connections: () => number
  start: () => Promise<void>
  stop: () => Promise<void>
  /** Sets whether the server leaves requests unanswered. */
  ignore: (all: boolean) => void
  lose: (what: ProgramLoss) => Promise<unknown>
  /** Starts to watch calls. Returns the list to which their names are added. */
  record: () => ReadonlyArray<string>
  /** The refused calls so far, as `C_Name: CKR_CODE: reason`. */
  refusals: ReadonlyArray<string>
  /** Replaces the return value and texts of all later refusals, to imitate another hsmlab version. */
  refuseWith: (make: () => WireRefusal) => void
}>

type WireRefusal = Readonly<{ code: number; texts: ReadonlyArray<string> }>

const u32 = (value: number): Buffer => Buffer.from(value.toString(16).padStart(8, '0'), 'hex')

/** A frame has 12 bytes before its body, and the body of a refusal begins with the number 0. */
const replaceRefusal = (frame: Uint8Array, make: () => WireRefusal): Uint8Array => {
  if (frame.length < 16 || Buffer.from(frame).readUInt32BE(12) !== 0) return frame
  const { code, texts } = make()
  const body = Buffer.concat([
    u32(0),
    u32(0),
    u32(code),
    ...texts.flatMap((text) => [u32(text.length), Buffer.from(text)]),
  ])
  return Buffer.concat([frame.subarray(0, 8), u32(body.length), body])
}

export type Transport = Readonly<{
  env: TokenServer['env']
  open: (serve: ByteServer) => Promise<E.Either<unknown, SocketListener>>
}>

/** The platform that the programs run on. */
export type System = Readonly<{
  /** Converts a Linux path to a path on that platform. */
  path: (path: string) => string
  /** The transport to a local server. `socket` is an unused path for a socket. */
  here: (socket: string) => Transport
}>

export const LINUX: System = {
  path: (path) => path,
  here: (socket) => ({ env: { HSMLAB_PKCS11_SOCKET: socket }, open: (serve) => serveUnixSocket(socket, serve) }),
}

/** A random loopback address, so that tests do not collide. */
export const ownAddress = (): string => `127.${randomInt(1, 255)}.${randomInt(1, 255)}.${randomInt(1, 255)}`

/** Shared by all tests in a file, because generating its RSA key takes longer than most tests. */
let identityOfAll: ReturnType<typeof makeIdentity> | undefined

/** A TLS port, and a folder with the files of a remote client: a configuration and the customer's CA. */
const tlsTransport = (folder: string, { path }: System): Transport => {
  const { customerCa, identity } = (identityOfAll ??= makeIdentity())
  const [host, port] = [ownAddress(), 2223]
  const servers = [{ hostname: host, port, enable: true }]
  const clusters = [{ type: 'hsm1', cluster: { hsm_ca_file: 'customerCA.crt', servers } }]
  mkdirSync(join(folder, 'etc'))
  writeFileSync(join(folder, 'customerCA.crt'), customerCa)
  writeFileSync(join(folder, 'etc/cloudhsm-pkcs11.cfg'), JSON.stringify({ clusters }))
  return {
    env: { HSMLAB_PKCS11_SOCKET: '', HSMLAB_DATA: path(folder) },
    open: (serve) =>
      serveTls({ host, port, identity: async () => E.right(identity), serve: () => serve, refused: () => undefined }),
  }
}

export const openTokenServer = async (
  t: ExecutionContext,
  mode: ClusterMode = 'FIPS',
  transportKind: TransportKind = 'socket',
  system: System = LINUX,
): Promise<TokenServer> => {
  const folder = makeFolder(t)
  const socket = join(folder, 'pkcs11.sock')
  const transport = transportKind === 'network' ? tlsTransport(folder, system) : system.here(socket)
  const engine = opensslEngine({ workers: 1 })
  const users: Record<string, string> = { user1: 'password1' }
  const cluster = softCluster({ engine, randomBytes: systemRandom.bytes, users, mode, clusterId: 'cluster-a' })
  const counts = { messages: 0, connections: 0 }
  const refusals: string[] = []
  const listener: CallListener = (call, answer) => {
    if (E.isLeft(answer)) refusals.push(`${call}: ${answer.left._tag}: ${answer.left.message ?? ''}`)
  }
  let otherRefusal: (() => WireRefusal) | undefined
  let isIgnoring = false
  let lose: TokenServer['lose'] | undefined
  let recorded: string[] | undefined
  const begin: CallWatch['begin'] = (name) => {
    recorded?.push(name)
    return { before: undefined, after: undefined, end: () => undefined }
  }
  const watch: CallWatch = {
    isOn: () => recorded !== undefined,
    begin,
    beginUnnumbered: begin,
    beginIndirect: begin,
    disconnected: () => undefined,
  }
  let listening: SocketListener | undefined

  const counted =
    (serve: ByteServer): ByteServer =>
    (peer) => {
      const send = (frame: Uint8Array) =>
        peer.send(otherRefusal === undefined ? frame : replaceRefusal(frame, otherRefusal))
      const receiver = serve({ ...peer, send })
      counts.connections += 1
      const receive: typeof receiver.receive = (chunk) => {
        counts.messages += 1
        if (!isIgnoring) receiver.receive(chunk)
      }
      return { ...receiver, receive }
    }
  const start = async (): Promise<void> => {
    const logger = memoryLogger()
    const cryptoki = openCryptoki({ engine, random: systemRandom, logger })
    lose = cryptoki.lose
    const open = () => cryptoki.openConnection({ clients: [cluster], settings: DEFAULT_SETTINGS })
    const opened = await transport.open(counted(servePkcs11(open, logger, { watch }, listener)))
    if (E.isLeft(opened)) throw new Error(`the server does not listen: ${JSON.stringify(opened.left)}`)
    listening = opened.right
  }
  const stop = async (): Promise<void> => {
    await listening?.close()
    listening = undefined
  }
  t.teardown(async () => {
    await stop()
    await engine.close()
  })
  await start()
  return {
    socket,
    env: transport.env,
    cluster,
    users,
    messages: () => counts.messages,
    connections: () => counts.connections,
    start,
    stop,
    ignore: (all) => {
      isIgnoring = all
    },
    lose: async (what) => lose?.(what),
    record: () => (recorded = []),
    refusals,
    refuseWith: (make) => {
      otherRefusal = make
    },
  }
}
