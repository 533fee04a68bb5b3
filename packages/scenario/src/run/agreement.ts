import * as E from 'fp-ts/lib/Either.js'
import type { ProductStatus } from '@hsmlab/protocol/local'
import { poll } from '../ports/clock.ts'
import type { Product } from '../ports/instance.ts'

/** Whether all HSMs of the first cluster are ACTIVE and hold the same keys and tombstones. */
export const isAgreed = ({ clusters }: ProductStatus): boolean => {
  const hsms = clusters[0]?.hsms ?? []
  return (
    hsms.length > 0 &&
    hsms.every(({ state, digest }) => state === 'ACTIVE' && digest !== undefined) &&
    new Set(hsms.map(({ digest }) => digest)).size === 1
  )
}

/** Milliseconds until all HSMs hold the same keys. `undefined`: they did not within the time. */
export const untilAgreed = async (
  product: Product,
  withinMillis: number,
  signal: AbortSignal,
): Promise<number | undefined> => {
  const begin = performance.now()
  return poll(withinMillis, signal, async () => {
    const status = await product.status()
    return E.isRight(status) && isAgreed(status.right) ? performance.now() - begin : undefined
  })
}
