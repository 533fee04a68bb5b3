import * as E from 'fp-ts/lib/Either.js'
import { type FaultState, readFault, type ServicePlace } from '@hsmlab/operator-api'
import { type Bus, type Subject, subject } from '@hsmlab/ports'
import { memoryBus, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { faultyService } from '../../src/index.ts'

/** Parses faults as users type them. Throws if one is malformed. */
export const faultsOf = (...written: ReadonlyArray<object>): FaultState => ({
  faults: written.map((fault) => {
    const read = readFault(fault)
    if (E.isLeft(read)) throw new Error(read.left)
    return read.right
  }),
  hsms: [{ hsmId: 'hsm-aaaaaaaaaaa' as never, availabilityZone: 'us-east-1a' as never, eniIp: '10.0.1.10' }],
})

/** Services with faults on one bus, in virtual time. */
export const rooms = (seed = 1) => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => setImmediate(resolve)) })
  const bus = memoryBus({ clock })
  const ports = { bus, clock, random: seededRandom(seed) }
  const room = (name: string) => faultyService(name as ServicePlace, ports)
  return { clock, bus, ports, room }
}

export const HSM_A = subject('hsm.us-east-1a.hsm-aaaaaaaaaaa.frames')
export const PROXY = subject('proxy.us-east-1a.0123.frames')

/** Collects the first byte of each datagram that arrives at a subject. */
export const heard = (bus: Bus, at: Subject): number[] => {
  const bytes: number[] = []
  bus.listen(at, ([byte = -1]) => void bytes.push(byte))
  return bytes
}

export const sendMany = (bus: Bus, to: Subject, count: number): void => {
  for (let i = 0; i < count; i += 1) bus.send(to, Uint8Array.of(i))
}
