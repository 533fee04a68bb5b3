import type { Service } from '@hsmlab/aws-front'
import type { Kms } from '../kms.ts'
import type { KeyStores } from './key-stores.ts'

const observed = (stores: KeyStores, onUse: () => void): KeyStores => {
  const noting =
    <Values extends ReadonlyArray<unknown>, Result>(use: (...values: Values) => Result) =>
    (...values: Values): Result => {
      onUse()
      return use(...values)
    }
  return {
    ...stores,
    seal: noting(stores.seal),
    open: noting(stores.open),
    random: noting(stores.random),
    randomOf: noting(stores.randomOf),
    makeBackingKey: noting(stores.makeBackingKey),
  }
}

/** Builds a service that tells the recording which calls need the HSMs of a key store. `make` runs for each recorded call. */
export const withHsmNotes = (kms: Kms, make: (kms: Kms) => Service): Service => {
  const plain = make(kms)
  const rows = Object.entries(plain.rows).map(([name, row]) => {
    const run: typeof row.run = (input, call) => {
      const { note } = call
      if (note === undefined) return row.run(input, call)
      const stores = observed(kms.stores, () => note({ usesHsm: true }))
      return (make({ ...kms, stores }).rows[name] ?? row).run(input, call)
    }
    return [name, { ...row, run }] as const
  })
  return { ...plain, rows: Object.fromEntries(rows) }
}
