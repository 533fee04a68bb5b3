import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { type HsmId, HsmIdCodec } from '@hsmlab/domain'
import { ProxyProgram } from './named-programs.ts'

const BINS_PER_DOUBLING = 4
/** All lower latencies share the first bin. */
const FASTEST_MILLIS = 1 / 64
/** The last bin ends at 16 s, because callers do not wait longer for a response. */
const BINS = 20 * BINS_PER_DOUBLING

/** The histogram bin of a latency. Each bin is 19 % wider than the previous one. */
export const latencyBin = (millis: number): number => {
  const bin = Math.ceil(Math.log2(Math.max(millis, FASTEST_MILLIS) / FASTEST_MILLIS) * BINS_PER_DOUBLING)
  return Math.min(bin, BINS)
}

/** The longest latency of a bin, in milliseconds. */
export const binMillis = (bin: number): number => FASTEST_MILLIS * 2 ** (bin / BINS_PER_DOUBLING)

/** An interval in which an HSM signed, with less than five seconds between signatures. In microseconds of Unix time. */
export const SigningTime = t.strict({ fromMicros: t.number, untilMicros: t.number, signatures: t.number })
export type SigningTime = t.TypeOf<typeof SigningTime>

const PAUSE_MICROS = 5_000_000
const SIGNING_TIMES_MAX = 16

/** Adds a signature at `atMicros` to the most recent intervals. */
export const countSignature = (times: SigningTime[], atMicros: number): void => {
  const last = times.at(-1)
  if (last !== undefined && atMicros - last.untilMicros < PAUSE_MICROS) {
    // Updated in place, because this runs for every signature.
    last.untilMicros = atMicros
    last.signatures += 1
    return
  }
  times.push({ fromMicros: atMicros, untilMicros: atMicros, signatures: 1 })
  if (times.length > SIGNING_TIMES_MAX) times.shift()
}

/**
 * The client proxy's requests to one HSM. `failed` counts requests that got no response, returned CKR_DEVICE_ERROR, or were throttled.
 * `latencies` is a histogram of the other requests, in the bins of `latencyBin`. `signing` has the most recent intervals in which the HSM
 * signed.
 */
export const HsmTraffic = struct(
  { failed: t.number, latencies: t.readonlyArray(t.number) },
  { signing: t.readonlyArray(SigningTime) },
)
export type HsmTraffic = t.TypeOf<typeof HsmTraffic>

/**
 * The programs of one kind and user: how many are connected to the client proxy, and how many calls were answered and failed. The
 * calls of programs that have ended count too.
 */
export const ProgramTraffic = struct(
  { name: t.string, count: t.number, done: t.number, failed: t.number },
  { username: t.string },
)
export type ProgramTraffic = t.TypeOf<typeof ProgramTraffic>

/** The traffic of all HSMs, and of the programs that cause it. */
export const ProxyTraffic = struct(
  {
    hsms: t.readonlyArray(t.strict({ hsmId: HsmIdCodec, traffic: HsmTraffic })),
    programs: t.readonlyArray(ProgramTraffic),
  },
  { named: t.readonlyArray(ProxyProgram) },
)
export type ProxyTraffic = t.TypeOf<typeof ProxyTraffic>

/** The clusters that a client tool such as `pkcs11` gets from the data folder's settings, in the order of its slots. */
export const ToolClusters = t.strict({ tool: t.string, clusterIds: t.readonlyArray(t.string) })
export type ToolClusters = t.TypeOf<typeof ToolClusters>

/** The sum of two observations of one HSM. */
export const addTraffic = (one: HsmTraffic, other: HsmTraffic): HsmTraffic => {
  const length = Math.max(one.latencies.length, other.latencies.length)
  const signing = [...(one.signing ?? []), ...(other.signing ?? [])].sort((a, b) => a.untilMicros - b.untilMicros)
  return {
    failed: one.failed + other.failed,
    latencies: Array.from({ length }, (_, bin) => (one.latencies[bin] ?? 0) + (other.latencies[bin] ?? 0)),
    ...(signing.length > 0 && { signing: signing.slice(-SIGNING_TIMES_MAX).map((time) => ({ ...time })) }),
  }
}

/** The sum of the traffic of several clients or proxies. Programs of the same kind and user count as one. */
export const joinedTraffic = (each: ReadonlyArray<ProxyTraffic>): ProxyTraffic => {
  const hsms = new Map<HsmId, HsmTraffic>()
  for (const { hsmId, traffic } of each.flatMap((one) => one.hsms)) {
    const known = hsms.get(hsmId)
    hsms.set(hsmId, known === undefined ? traffic : addTraffic(known, traffic))
  }
  const programs = new Map<string, ProgramTraffic>()
  for (const { name, username, count, done, failed } of each.flatMap((one) => one.programs)) {
    const key = `${name} ${username}`
    const known = programs.get(key) ?? {
      name,
      count: 0,
      done: 0,
      failed: 0,
      ...(username !== undefined && { username }),
    }
    programs.set(key, { ...known, count: known.count + count, done: known.done + done, failed: known.failed + failed })
  }
  return { hsms: [...hsms].map(([hsmId, traffic]) => ({ hsmId, traffic })), programs: [...programs.values()] }
}
