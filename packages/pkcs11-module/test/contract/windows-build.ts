import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { execute, NODE, type Program, requireProgram } from '@hsmlab/ports/programs'
import { requireWine, type Wine } from '@hsmlab/ports/wine'
import { LINUX, type Transport } from '../support/house.ts'
import { compileWith, copySources, testNative } from '../support/native.ts'
import { type Build, NSS_HEADER, type Rig } from './build.ts'

/** Listens on a free loopback port without keeping the process alive. */
const listen = async (serve: (socket: Socket) => void): Promise<Readonly<{ port: number; close: () => void }>> => {
  const server = createServer({ noDelay: true }, serve).listen(0, '127.0.0.1').unref()
  await once(server, 'listening')
  return { port: (server.address() as AddressInfo).port, close: () => void server.close() }
}

/** Sends a command to pipe-relay.mjs and resolves when it has completed. */
type Order = (...args: ReadonlyArray<string | number>) => Promise<void>

const startRelay = async (wine: Wine, node: string): Promise<Order> => {
  let welcome: (socket: Socket) => void
  const control = new Promise<Socket>((resolve) => (welcome = resolve))
  const { port } = await listen((socket) => welcome(socket))
  const { ended } = wine.start(node, [wine.path(join(testNative, 'pipe-relay.mjs')), String(port)])
  const socket = await Promise.race([control, ended.then(({ text }) => Promise.reject(new Error(text)))])
  const answers = createInterface({ input: socket.on('error', () => undefined) })[Symbol.asyncIterator]()
  return async (...args) => {
    socket.write(`${args.join(' ')}\n`)
    await answers.next()
  }
}

/** A named pipe of Node for Windows, like hsmlab's. It is relayed to the `TokenServer` in this process. */
const pipeTo = (order: Order, socket: string): Transport => {
  const pipe = `\\\\.\\pipe\\hsmlab-${randomBytes(8).toString('hex')}-pkcs11.sock`
  const open: Transport['open'] = async (serve) => {
    const listening = await LINUX.here(socket).open(serve)
    if (E.isLeft(listening)) return listening
    const bridge = await listen((outer) => {
      const inner = connect(socket)
      for (const each of [inner, outer]) each.on('error', () => undefined)
      outer.pipe(inner).pipe(outer)
    })
    await order('open', pipe, bridge.port)
    const close = async (): Promise<void> => {
      await order('close', pipe)
      bridge.close()
      await listening.right.close()
    }
    return E.right({ close })
  }
  return { env: { HSMLAB_PKCS11_SOCKET: pipe }, open }
}

/** Builds the DLL as the release script does. */
const buildDll = async (...definitions: ReadonlyArray<string>): Promise<string> => {
  const folder = copySources()
  await execute(NODE, [join(folder, 'build.mjs'), '--ready-made', 'win32-x64', ...definitions])
  return join(folder, 'dist/ready-made/win32-x64/hsmlab_pkcs11.dll')
}

const makeRig = async (wine: Wine, compiler: Program, node: string): Promise<Rig> => {
  const [module, order] = await Promise.all([buildDll(), startRelay(wine, node)])
  let short: Promise<string> | undefined
  return {
    module,
    path: wine.path,
    here: (socket) => pipeTo(order, socket),
    withShortTimeout: () => (short ??= buildDll('-DANSWER_SECONDS_MAX=1')),
    command: async (name, ...options) => {
      const source = join(testNative, `${name}.c`)
      const program = await compileWith(compiler, `${name}.exe`, '-static', ...NSS_HEADER, ...options, source)
      return { program: wine.loader, words: [program], env: wine.env }
    },
  }
}

/** The DLL under Wine. `requireNode` returns the path of Node for Windows, or skips the test. */
export const windowsBuild = (requireNode: (t: ExecutionContext) => string | undefined): Build => {
  let rig: Promise<Rig> | undefined
  return {
    system: 'windows',
    require: async (t) => {
      const [compiler, node] = [requireProgram(t, 'x86_64-w64-mingw32-gcc'), requireNode(t)]
      if (compiler === undefined || node === undefined) return undefined
      const wine = await requireWine(t)
      return wine && (rig ??= makeRig(wine, compiler, node))
    },
  }
}
