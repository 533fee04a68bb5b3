import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type HandshakeRate, median } from './figures.ts'
import { type KeyPlace, startNginx, TLS_KEYS, type TlsKey, type TlsServer } from './nginx.ts'
import { BenchFailure, runTool } from './run-tool.ts'

const VISITORS = 3
const ATTEMPTS = 4
const BACKOFF_MILLIS = 50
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

type Visits = Readonly<{ perSecond: number; retried: number }>

/** nginx aborts a handshake whose HSM was lost, and `s_time` exits at its first failure. */
const visitWithRetries = async (port: number, seconds: number, attempt = 1): Promise<Visits> => {
  try {
    return { perSecond: await visit(port, seconds), retried: attempt > 1 ? 1 : 0 }
  } catch (error) {
    if (attempt === ATTEMPTS || !String(error).includes('alert internal error')) throw error
    await sleep(BACKOFF_MILLIS * 2 ** (attempt - 1))
    return visitWithRetries(port, seconds, attempt + 1)
  }
}

const visitTogether = async (server: TlsServer, key: TlsKey, seconds: number): Promise<Visits> => {
  const visitors = Array.from({ length: VISITORS }, () => visitWithRetries(server.ports[key], seconds))
  // Waits for all clients, even if one fails.
  const ended = await Promise.allSettled(visitors)
  return ended.reduce<Visits>(
    (sum, each) => {
      if (each.status === 'rejected') throw each.reason
      return { perSecond: sum.perSecond + each.value.perSecond, retried: sum.retried + each.value.retried }
    },
    { perSecond: 0, retried: 0 },
  )
}

/** Warms up: nginx opens its sessions at the first handshake, and Node compiles the code of the calls. */
const warmUp = async (servers: ReadonlyArray<TlsServer>): Promise<void> => {
  await Promise.all(TLS_KEYS.flatMap((key) => servers.map((server) => visitTogether(server, key, WARM_UP_SECONDS))))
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
  let retried = 0
  for (let round = 0; round < rounds; round += 1) {
    for (const place of TLS_PLACES) {
      const server = servers[place]
      if (server === undefined) continue
      const visits = await visitTogether(server, key, seconds)
      rates[place].push(visits.perSecond)
      retried += visits.retried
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
    retried,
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
