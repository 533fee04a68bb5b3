import { readFile } from 'node:fs/promises'
import type { NetConnectOpts } from 'node:net'
import { extname, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { isInContainer, peerAt, serveHttp, systemClock, systemRandom } from '@hsmlab/adapter-node'
import { findAboveIfAny } from '@hsmlab/adapter-node/local'
import { type ConsoleFile, openConsole } from '@hsmlab/operator'
import type { ControlMethods, LocalHandlers } from '@hsmlab/operator-api'
import type { HttpHead, Logger } from '@hsmlab/ports'
import type { StartFailure } from '../start-failure.ts'
import { consoleAccess, type Environment } from './console-access.ts'
import type { TunnelTargets } from './tunnel-targets.ts'
import { feedProcess } from './feed-process.ts'

/**
 * - `isChosen`: the user requires this port. Otherwise a free port is used if this one is taken.
 * - `publishedAt`: the address at which the host publishes the port, if this process runs in a container.
 * - `host`: the address to listen on, for remote clients.
 * - `environment`: supplies the token and the certificate's names. The default is this process's environment.
 */
export type ConsolePort = Readonly<{
  port: number
  isChosen: boolean
  publishedAt?: string
  host?: string | undefined
  environment?: Environment
}>

export type ServedConsole = Readonly<{
  /** The console's URL, without the token. */
  url: string
  /** Creates a link that opens the console once. `isRemote`: for a browser on another machine. */
  link: (isRemote: boolean) => string
  /** The address that it listens on, and the CA of its certificate in PEM. */
  listener: Readonly<{ host: string; ca: string }>
  /** Address and token of the HTTP API, for `hsmlab env`. */
  variables: ReadonlyArray<Readonly<{ name: string; value: string }>>
  close: () => Promise<void>
}>

const LOOPBACK = '127.0.0.1'
/** Docker publishes ports of a container's own addresses. */
const EVERY_ADDRESS = '0.0.0.0'
const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
}

const fileIn =
  (folder: string | undefined) =>
  async (name: string): Promise<ConsoleFile | undefined> => {
    const type = TYPES[extname(name)]
    if (folder === undefined || type === undefined) return undefined
    const bytes = await readFile(join(folder, name)).catch(() => undefined)
    return bytes && { type, bytes }
  }

/** Serves the console, the HTTP API and commands, with and without TLS. `root`: the data folder, which stores the token and the CA. */
export const serveConsole = async (
  {
    root,
    version,
    logger,
    targets,
  }: Readonly<{ root: string; version: string; logger: Logger; targets?: TunnelTargets }>,
  { port, isChosen, publishedAt, host: ownHost = LOOPBACK, environment = process.env }: ConsolePort,
  handlers: LocalHandlers<ControlMethods>,
): Promise<E.Either<StartFailure, ServedConsole>> => {
  const access = await consoleAccess(root, ownHost, environment)
  if (E.isLeft(access)) return E.left({ _tag: 'ConsoleSettingInvalid', why: access.left })
  const { token, ca, identity: tls } = access.right
  const isContained = publishedAt !== undefined || isInContainer()
  const feed = feedProcess(root)
  const page = openConsole({
    handlers,
    eventFeed: feed.eventFeed,
    token,
    version,
    ca,
    clock: systemClock,
    random: systemRandom,
    peerAt: (sourceIp) => peerAt(sourceIp, isContained),
    file: fileIn(findAboveIfAny(import.meta.url, 'packages/cli/dist/bundle/console')),
  })
  const tunnels = (head: HttpHead): E.Either<number, NetConnectOpts> => {
    const refused = page.refusal(head)
    return refused === undefined ? E.fromNullable(404)(targets?.(head.path)) : E.left(refused)
  }
  const host = publishedAt === undefined ? ownHost : EVERY_ADDRESS
  let server = await serveHttp(page.handler, { host, port, logger, tls, tunnels })
  if (E.isLeft(server) && !isChosen) server = await serveHttp(page.handler, { host, port: 0, logger, tls, tunnels })
  if (E.isLeft(server)) {
    return E.left({ _tag: 'ConsoleUnavailable', port, cause: server.left })
  }
  const { url, close } = server.right
  return E.right({
    url: `${publishedAt ?? url}/`,
    link: (isRemote) => `${publishedAt ?? url}/#code=${page.issueCode(isRemote)}`,
    listener: { host, ca },
    variables: [
      { name: 'HSMLAB_API_URL', value: publishedAt ?? url },
      { name: 'HSMLAB_API_TOKEN', value: token },
    ],
    close: async () => {
      page.close()
      feed.close()
      await close()
    },
  })
}
