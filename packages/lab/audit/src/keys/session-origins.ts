/**
 * Finds the session keys whose value an unwrapped key may have. The logs have no check value of a session key, so `material.ts` cannot join
 * them. A key that was unwrapped under K may therefore be any session key that was wrapped under K before, or under the other half of K.
 * That session key may itself have been unwrapped.
 *
 * There can be thousands of wraps before each of thousands of unwraps, so neither function lists the candidates of each key.
 */

import type { HsmKey, HsmKeyStep } from './hsm-key.ts'
import type { KeyIndex } from './key-index.ts'
import type { Material } from './material.ts'

type Transfer = Readonly<{ atMicros: number; material: Material; wrapping: Material; isWrap: boolean }>

const isTransfer = ({ event }: HsmKeyStep): boolean =>
  event._tag === 'Wrapped' || (event._tag === 'Made' && event.how === 'unwrap')

/** The wraps of session keys and the unwraps of values that were not recognized, oldest first. */
const findTransfers = ({ hsmKeys, hsmKey, materialOf }: KeyIndex): ReadonlyArray<Transfer> => {
  const transfers: Transfer[] = []
  for (const material of new Set(hsmKeys.map(materialOf))) {
    const steps = material.flatMap((key) =>
      key.steps.filter(isTransfer).map(({ event, atMicros }) => ({ key, event, atMicros })),
    )
    let wasWrapped = false
    for (const { key, event, atMicros } of steps.sort((a, b) => a.atMicros - b.atMicros)) {
      const add = (handle: number | undefined, isWrap: boolean): HsmKey | undefined => {
        const other = hsmKey(key.clusterId, handle ?? 0)
        if (other !== undefined) transfers.push({ atMicros, material, wrapping: materialOf(other), isWrap })
        return other
      }
      if (event._tag === 'Wrapped' && key.record === undefined) add(event.under, true)
      wasWrapped ||= event._tag === 'Wrapped'
      if (event._tag !== 'Made' || wasWrapped) continue
      const unwrapping = add(event.through, false)
      add(unwrapping?.otherHalf, false)
    }
  }
  return transfers.sort((a, b) => a.atMicros - b.atMicros || Number(b.isWrap) - Number(a.isWrap))
}

/** A report asks for the transfers of one index five times. */
const knownTransfers = new WeakMap<KeyIndex['materialOf'], ReadonlyArray<Transfer>>()

const transfersIn = (index: KeyIndex): ReadonlyArray<Transfer> =>
  knownTransfers.getOrInsertComputed(index.materialOf, () => findTransfers(index))

/** Returns a function that gives the wraps from which a value may have been unwrapped. It gives each wrap only once over all calls. */
export const originFinder = (index: KeyIndex): ((material: Material) => ReadonlyArray<Transfer>) => {
  const [wraps, unwraps] = [new Map<Material, Transfer[]>(), new Map<Material, Transfer[]>()]
  for (const each of transfersIn(index).toReversed()) {
    const [lists, name] = each.isWrap ? [wraps, each.wrapping] : [unwraps, each.material]
    if (lists.get(name)?.push(each) === undefined) lists.set(name, [each])
  }
  return (material) =>
    (unwraps.get(material) ?? []).flatMap(({ wrapping, atMicros }) => {
      const newestFirst = wraps.get(wrapping) ?? []
      return newestFirst.splice(newestFirst.findLastIndex((wrap) => wrap.atMicros > atMicros) + 1)
    })
}

/** Adds the values of all session keys from which one of `materials` may have come. */
export const withOrigins = (index: KeyIndex, materials: Iterable<Material>): ReadonlySet<Material> => {
  const [all, originsOf] = [new Set(materials), originFinder(index)]
  for (const each of all) for (const { material } of originsOf(each)) all.add(material)
  return all
}

type Export = Readonly<{ atMicros: number; clusterId: string; by?: string | undefined }>

/**
 * Returns a function that gives the exports of the session keys whose value a key may have: the first one for each user and wrapping key.
 * All session keys count as one wrapping key. `underOf` gives `undefined` for a read in the clear.
 */
export const originExports = <Item extends Export>(
  index: KeyIndex,
  exportsOf: (material: Material) => ReadonlyArray<Item>,
  underOf: (item: Item) => number | undefined,
): ((material: Material) => ReadonlyArray<Item>) => {
  type ByKind = ReadonlyMap<string, Item>
  const entryOf = (item: Item): readonly [string, Item] => {
    const under = underOf(item)
    const isSessionKey = under !== undefined && index.hsmKey(item.clusterId, under)?.record === undefined
    return [`${item.clusterId} ${isSessionKey ? 'session' : under} ${item.by}`, item]
  }
  const merged = (known: ByKind | undefined, more: Iterable<readonly [string, Item]>): ByKind => {
    let result = known ?? new Map<string, Item>()
    for (const [kind, item] of more)
      if (item.atMicros < (result.get(kind)?.atMicros ?? Infinity)) result = new Map(result).set(kind, item)
    return result
  }
  const transfers = transfersIn(index)
  const unwrapping = new Set(transfers.filter(({ isWrap }) => !isWrap).map(({ wrapping }) => wrapping))
  const [ofWrapping, ofUnwrapped] = [new Map<Material, ByKind>(), new Map<Material, ByKind>()]
  for (const { material, wrapping, isWrap } of transfers.filter((each) => unwrapping.has(each.wrapping))) {
    const [inherited, wrapped] = [ofUnwrapped.get(material), ofWrapping.get(wrapping)]
    if (isWrap) ofWrapping.set(wrapping, merged(wrapped, [...(inherited ?? []), ...exportsOf(material).map(entryOf)]))
    else if (wrapped !== undefined) ofUnwrapped.set(material, inherited ? merged(inherited, wrapped) : wrapped)
  }
  return (material) => [...(ofUnwrapped.get(material)?.values() ?? [])].sort((a, b) => a.atMicros - b.atMicros)
}
