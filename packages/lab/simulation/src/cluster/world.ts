import type { CryptoEngine } from '@hsmlab/crypto'
import type { CertificateVerifier, Random } from '@hsmlab/ports'
import { type MemoryLogger, memoryLogger, seededRandom, type VirtualClock, virtualClock } from '@hsmlab/ports/memory'
import { type SeededBus, seededBus } from '../bus/seeded-bus.ts'
import type { Delivery } from '../bus/wire.ts'
import { showsSecret } from '../check/secrets.ts'
import type { NonceWatch } from '../engine/stand-in-engine.ts'
import { simulatedCertificates } from '../certificates/simulated-certificates.ts'
import { noTrace, type TraceHash } from './trace-hash.ts'

/** The services that a simulation needs from the real runtime. */
export type RealRuntime = Readonly<{
  /** Resolves when all started promises have settled. */
  turn: () => Promise<void>
  /** Reports unhandled rejections. Returns a function that stops the reporting. */
  strays: (hear: (cause: unknown) => void) => () => Promise<void>
  /** Engines for the processes of one world. Results depend only on `random` and the arguments. */
  engines: Readonly<Record<Cryptography, (watch: NonceWatch) => (random: Random) => CryptoEngine>>
}>

/** `real`: real but deterministic cryptography. `stand-in`: checksums, which are much faster. */
export type Cryptography = 'real' | 'stand-in'

/** Time, network and random numbers, shared by all processes of one history. */
export type World = Readonly<{
  seed: string
  clock: VirtualClock
  bus: SeededBus
  logger: MemoryLogger
  certificates: CertificateVerifier
  engine: (random: Random) => CryptoEngine
  /** An engine for verification only. */
  verifier: CryptoEngine
  cryptography: Cryptography
  /** Detected secrets in messages, and misuse of keys and nonces. */
  misuse: string[]
  trace: TraceHash
  /** The number of virtual clock events so far. */
  steps: () => number
}>

export const newWorld = (
  ground: RealRuntime,
  seed: string,
  cryptography: Cryptography,
  trace: TraceHash = noTrace,
  onDelivery?: (delivery: Delivery) => void,
): World => {
  let steps = 0
  const misuse: string[] = []
  const clock = virtualClock({
    settle: () => {
      steps += 1
      return ground.turn()
    },
  })
  const engine = ground.engines[cryptography]((reused) => void misuse.push(reused))
  const verifier = engine(seededRandom(`${seed}/verifier`))
  const bus = seededBus({
    clock,
    seed,
    delivered: (delivery) => {
      const { kind, from, to, subject, message } = delivery
      onDelivery?.(delivery)
      trace.addNumber(clock.monotonicMillis())
      for (const name of [kind, from, to, subject]) trace.addName(name)
      trace.addBytes(message)
      if (showsSecret(message)) misuse.push(`there is a secret in the clear in a ${kind} from ${from} to ${to}`)
    },
  })
  return {
    seed,
    clock,
    bus,
    logger: memoryLogger(),
    certificates: simulatedCertificates(verifier),
    engine,
    verifier,
    cryptography,
    misuse,
    trace,
    steps: () => steps,
  }
}

/** A stream of random bytes for each name, so that one process does not change the numbers of another. */
export const randomOf = ({ seed }: World, name: string): Random => seededRandom(`${seed}/${name}`)
