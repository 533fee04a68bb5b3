import { addTraffic, countSignature, type HsmTraffic, latencyBin, type SigningTime } from '@hsmlab/operator-api'
import { CKR } from '@hsmlab/pkcs11'
import { OPERATION, OPERATION_NAMES } from '@hsmlab/protocol'
import type { OperationTraffic } from '../api.ts'
import { THROTTLED } from '../limits.ts'
import type { Reply } from '../state.ts'

/** Counts the requests of one operation to one HSM. `millis` is the total time of the answered requests. */
type OperationCounter = {
  failed: number
  millis: number
  readonly latencies: number[]
  signing?: SigningTime[]
}

/** The counters of all operations, by operation code. */
export type TrafficCounter = Array<OperationCounter | undefined>

export const trafficCounter = (): TrafficCounter => []

const counterOf = (counter: TrafficCounter, operation: number): OperationCounter =>
  (counter[operation] ??= { failed: 0, millis: 0, latencies: [] })

const isUnable = ({ ckr, hsmReturn }: Reply): boolean => ckr === CKR.CKR_DEVICE_ERROR || hsmReturn === THROTTLED

/** `atMicros` is when the reply arrived, in microseconds of Unix time. */
export const countReply = (
  counter: TrafficCounter,
  operation: number,
  reply: Reply,
  millis: number,
  atMicros: number,
): void => {
  const own = counterOf(counter, operation)
  if (isUnable(reply)) own.failed += 1
  else {
    const bin = latencyBin(millis)
    while (own.latencies.length <= bin) own.latencies.push(0)
    own.latencies[bin] = (own.latencies[bin] ?? 0) + 1
    own.millis += millis
    if (operation === OPERATION.sign && reply.ckr === CKR.CKR_OK) countSignature((own.signing ??= []), atMicros)
  }
}

export const countLoss = (counter: TrafficCounter, operation: number): void => {
  counterOf(counter, operation).failed += 1
}

export const trafficOf = (counter: TrafficCounter): HsmTraffic =>
  counter.reduce<HsmTraffic>((sum, own) => (own === undefined ? sum : addTraffic(sum, own)), {
    failed: 0,
    latencies: [],
  })

export const operationsOf = (counter: TrafficCounter): ReadonlyArray<OperationTraffic> =>
  OPERATION_NAMES.flatMap((operation) => {
    const own = counter[OPERATION[operation]]
    return own === undefined ? [] : [{ operation, ...own, latencies: [...own.latencies] }]
  })
