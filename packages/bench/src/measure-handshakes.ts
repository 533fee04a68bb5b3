import { join } from 'node:path'
import { type HandshakeRate, median } from './figures.ts'
import { type KeyPlace, startNginx, TLS_KEYS, type TlsKey, type TlsServer } from './nginx.ts'
import { BenchFailure, runTool } from './run-tool.ts'

const VISITORS = 3
const WARM_UP_SECONDS = 1
/** `openssl s_time` normally exits within a second of its time limit. Thirty warm-up processes on a busy machine take much longer. */
const LATE_MILLIS = 60_000

/** The number of connections in the output of `openssl s_time`. */
export const connectionsIn = (printed: string): number => {
  const count = /^(\d+) connections in \d+ real seconds/m.exec(printed)?.[1]
  if (count === undefined) throw new BenchFailure(`openssl s_time printed ${printed}`)
  return Number(count)
}

/** One client that never resumes a session. The time is measured here, because `s_time` prints only whole seconds. */
const visit = async (port: number, seconds: number): Promise<number> => {
  const args = ['s_time', '-connect', `127.0.0.1:${port}`, '-new', '-tls1_3', '-time', String(seconds)]
  const begun = performance.now()
  const printed = await runTool('openssl', args, {}, seconds * 1000 + LATE_MILLIS)
  return (connectionsIn(printed) * 1000) / (performance.now() - begun)
}

const handshakesPerSecond = async (server: TlsServer, key: TlsKey, seconds: number): Promise<number> => {
  const visitors = Array.from({ length: VISITORS }, () => visit(server.ports[key], seconds))
  // Waits for all clients, even if one fails.
  const ended = await Promise.allSettled(visitors)
  return ended.reduce((sum, each) => {
    if (each.status === 'rejected') throw each.reason
    return sum + each.value
  }, 0)
}

/** Warms up: nginx opens its sessions at the first handshake, and Node compiles the code of the calls. */
const warmUp = async (servers: ReadonlyArray<TlsServer>): Promise<void> => {
  await Promise.all(
    TLS_KEYS.flatMap((key) => servers.map((server) => handshakesPerSecond(server, key, WARM_UP_SECONDS))),
  )
}

export type HandshakeRounds = Readonly<{ rounds: number; seconds: number }>

/** `own` means keys in hsmlab, used through OpenSSL's PKCS#11 engine. It is the baseline for the other places. */
export const TLS_PLACES = ['own', 'softHsm', 'engine', 'provider', 'file'] as const
export type TlsPlace = (typeof TLS_PLACES)[number]

type Servers = Readonly<Partial<Record<TlsPlace, TlsServer>>>

/** Alternates between the servers, because the machine's speed changes between rounds. */
const measureKey = async (
  servers: Servers,
  key: TlsKey,
  { rounds, seconds }: HandshakeRounds,
): Promise<HandshakeRate> => {
  const rates: Record<TlsPlace, number[]> = { own: [], softHsm: [], engine: [], provider: [], file: [] }
  for (let round = 0; round < rounds; round += 1) {
    for (const place of TLS_PLACES) {
      const server = servers[place]
      if (server !== undefined) rates[place].push(await handshakesPerSecond(server, key, seconds))
    }
  }
  const rateOf = (place: TlsPlace) => (servers[place] === undefined ? {} : { [place]: median(rates[place]) })
  const ratioOf = (one: TlsPlace, other: TlsPlace): number =>
    median(rates[one].map((rate, round) => rate / (rates[other][round] ?? Number.NaN)))
  return {
    key,
    ownModule: median(rates.own),
    ...rateOf('softHsm'),
    ...(servers.softHsm === undefined ? {} : { ratio: ratioOf('own', 'softHsm') }),
    ...rateOf('engine'),
    ...(servers.engine === undefined ? {} : { engineRatio: ratioOf('engine', 'own') }),
    ...rateOf('provider'),
    ...rateOf('file'),
  }
}

/** Measures full TLS 1.3 handshakes of nginx, with its keys in each of these places. */
export const measureHandshakes = async (
  folder: string,
  places: Readonly<Partial<Record<TlsPlace, KeyPlace | undefined>>>,
  rounds: HandshakeRounds,
): Promise<ReadonlyArray<HandshakeRate>> => {
  const servers: Partial<Record<TlsPlace, TlsServer>> = {}
  try {
    for (const name of TLS_PLACES) {
      const place = places[name]
      if (place !== undefined) servers[name] = await startNginx(join(folder, name), place)
    }
    await warmUp(Object.values(servers))
    const rates: HandshakeRate[] = []
    for (const key of TLS_KEYS) rates.push(await measureKey(servers, key, rounds))
    return rates
  } finally {
    for (const server of Object.values(servers)) await server.stop()
  }
}
