import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { sortedMap } from '@hsmlab/aws-kit'
import { mutex, parseJsonBytes, struct, utf8Bytes, utf8Text } from '@hsmlab/base'
import type { Disk, HasLogger, KeyValueStore, StoreEntry, StoreFailure, StoreOperation } from '@hsmlab/ports'
import { type History, memoryHistory, type Series } from './history.ts'

/** The storage of data points. They are measurements, not state changes, so they are not in an event log. */
export type HistoryDisk = Pick<Disk, 'open'> & Readonly<{ remove: () => Promise<void> }>

/** `aws` has the data of CloudWatch's API. `charts` has the console's data, which is separate so that it cannot evict the API's data. */
export type Histories = Readonly<Record<'aws' | 'charts', History>>

export interface StoredHistories {
  /** Reads the disk at the first call. */
  readonly get: () => Promise<Histories>
  /** Writes the changes to the disk. Returns false if that fails; the next call retries. */
  readonly flush: () => Promise<boolean>
  readonly close: () => Promise<void>
}

/** The value under the key `HISTORY NUMBER`. */
const StoredId = t.strict({
  account: t.string,
  region: t.string,
  namespace: t.string,
  name: t.string,
  dimensions: t.readonlyArray(t.strict({ Name: t.string, Value: t.string })),
  unit: t.string,
})
/** The value under the key `HISTORY NUMBER SECONDS`, which sorts after that of its series. */
const StoredPoint = t.strict({
  at: t.number,
  step: t.number,
  times: t.number,
  samples: struct(
    { count: t.number, sum: t.number, min: t.number, max: t.number },
    { values: t.readonlyArray(t.tuple([t.number, t.number])) },
  ),
})

const EVERYTHING = { from: Uint8Array.of(0), to: Uint8Array.of(0xff) }

const operationOf = (key: string, value: object | undefined): StoreOperation =>
  value === undefined
    ? { type: 'del', key: utf8Bytes(key) }
    : { type: 'put', key: utf8Bytes(key), value: utf8Bytes(JSON.stringify(value)) }

/** Fails if the store cannot be read or has invalid content. */
const readSeries = async (store: KeyValueStore): Promise<E.Either<StoreFailure, ReadonlyMap<string, Series>>> => {
  const all = new Map<string, Series>()
  const take = ({ key, value }: StoreEntry): boolean => {
    const [history, number, at] = (utf8Text(key) ?? '').split(' ')
    const [name, json] = [`${history} ${number}`, parseJsonBytes(value)]
    if (at === undefined && StoredId.is(json)) all.set(name, { number: Number(number), id: json, points: sortedMap() })
    else if (StoredPoint.is(json) && json.step > 0) all.get(name)?.points.set(json.at, json)
    else return false
    return true
  }
  let isValid = true
  const read = await store.iterate(EVERYTHING, (entries) => (isValid = entries.every(take)))
  if (E.isLeft(read)) return read
  return isValid ? E.right(all) : E.left({ _tag: 'StoreDamaged' })
}

/** Histories in memory, whose changes `flush` writes. A damaged store is replaced by an empty one. */
export const storedHistories = ({ logger }: HasLogger, disk: HistoryDisk): StoredHistories => {
  const changed = new Map<Series, Readonly<{ name: string; moments: Set<number> }>>()
  const inTurn = mutex()
  let store: KeyValueStore | undefined
  let histories: Promise<Histories> | undefined
  /** Nothing is written until the store has been read, so that unknown content is not overwritten. */
  let isRead = false

  const closeStore = async (): Promise<void> => {
    // A failed close needs no handling: the store is not used again, and `flush` reports failed writes.
    void (await store?.close())
    store = undefined
  }
  const openAndRead = async (): ReturnType<typeof readSeries> => {
    const opened = await disk.open(true)
    if (E.isLeft(opened)) return opened
    store = opened.right
    return readSeries(store)
  }
  const load = async (): Promise<Histories> => {
    let read = await openAndRead()
    if (E.isLeft(read) && read.left._tag === 'StoreDamaged') {
      logger.log('warn', 'CloudWatch: the data points are damaged, starting without them', {})
      await closeStore()
      await disk.remove()
      read = await openAndRead()
    }
    isRead = E.isRight(read)
    if (E.isLeft(read)) {
      logger.log('error', 'CloudWatch: data points are not stored until the next start', { why: read.left._tag })
    }
    const kept = E.isLeft(read) ? [] : [...read.right]
    const historyOf = (history: keyof Histories): History =>
      memoryHistory(
        kept.flatMap(([name, series]) => (name.startsWith(history) ? [series] : [])),
        (series, at) => {
          const known = changed.get(series) ?? { name: `${history} ${series.number}`, moments: new Set() }
          known.moments.add(at)
          if (isRead) changed.set(series, known)
        },
      )
    return { aws: historyOf('aws'), charts: historyOf('charts') }
  }

  const write = async (): Promise<boolean> => {
    if (changed.size === 0) return isRead
    const taken = [...changed]
    changed.clear()
    const operations = taken.flatMap(([{ id, points }, { name, moments }]) => [
      operationOf(name, points.size === 0 ? undefined : id),
      ...[...moments].map((at) => operationOf(`${name} ${at}`, points.get(at))),
    ])
    store ??= E.toUnion(E.mapLeft(() => undefined)(await disk.open(true)))
    const written = await store?.batch(operations)
    if (written !== undefined && E.isRight(written)) return true
    for (const [series, { name, moments }] of taken) {
      changed.set(series, { name, moments: new Set([...moments, ...(changed.get(series)?.moments ?? [])]) })
    }
    await closeStore()
    return false
  }

  return {
    get: () => (histories ??= load()),
    flush: () => inTurn(write),
    close: async () => {
      await histories
      await inTurn(write)
      await closeStore()
    },
  }
}
