import { createHash } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { homeZonesOf } from '@hsmlab/domain/cluster'
import { type AsyncResult, Fault, type InstanceStatus } from '@hsmlab/operator-api'
import { placesIn, replacePlaces, symbolicPlace, type SymbolicPlace } from '../file/places.ts'
import type { RunningInstance } from '../ports/instance.ts'

type SymbolicFault = Readonly<Record<string, unknown>>

/** Resolves the symbolic places of a scenario, such as `zone-1` and `creator of k1`, to the cluster's zones and HSMs. */
export type ClusterPlaces = Readonly<{
  /** Numbers the HSMs. An HSM keeps its number; new ones get the next numbers. Another cluster starts again at 1. */
  number: (status: InstanceStatus) => void
  /** Makes the HSM with the most session keys `hsm-1`, and the last of `all-hsms-but-one`. A fault would otherwise spare them by chance. */
  aimAtSessionKeys: (status: InstanceStatus) => void
  zone: (word: string) => string
  hsm: (word: string) => AsyncResult<string>
  /** Returns a fault for each HSM that `all-hsms` or `all-hsms-but-one` names now. Any other fault is returned as it is. */
  expand: (symbolic: SymbolicFault) => ReadonlyArray<SymbolicFault>
  fault: (symbolic: SymbolicFault) => AsyncResult<Fault>
  /** The zones that these places are in: zones, HSMs, and services of one zone. */
  zonesAt: (places: ReadonlyArray<string>) => ReadonlyArray<string>
}>

const refused = (message: string) => E.left({ code: 'NoSuchPlace', message })

/** A whole number from 0 to `below` - 1. The same seed and turn give the same number. */
const drawn = (seed: number, turn: number, below: number): number =>
  createHash('sha256').update(`${seed}/${turn}`).digest().readUInt32BE() % Math.max(1, below)

const byText = (a: string, b: string): number => (a < b ? -1 : 1)

export const clusterPlaces = (
  instance: RunningInstance,
  seed: number,
  labelOf: (key: string) => string,
): ClusterPlaces => {
  let zones: ReadonlyArray<string> = []
  const hsms: string[] = []
  const zoneOfHsm = new Map<string, string>()
  let members: ReadonlyArray<string> = []
  let aimedAt: string | undefined
  let numbered: string | undefined
  let turn = 0

  const creatorOf = async (key: string): AsyncResult<string> => {
    const contents = await instance.contents()
    if (E.isLeft(contents)) return contents
    const creator = contents.right.hsms.find(({ made }) => made.has(labelOf(key)))
    return creator === undefined
      ? refused(contents.right.unread ?? `No HSM created the key ${key}.`)
      : E.right(creator.hsmId)
  }

  const resolve = async (place: SymbolicPlace): AsyncResult<string> => {
    switch (place._tag) {
      case 'zone': {
        const zone = zones[place.number - 1]
        return zone === undefined
          ? refused(`There is no zone ${place.number}.`)
          : E.right(place.isNats ? `nats-${zone}` : zone)
      }
      case 'hsm': {
        const hsmId = hsms[place.number - 1]
        return hsmId === undefined ? refused(`There is no HSM ${place.number}.`) : E.right(hsmId)
      }
      case 'creator':
        return creatorOf(place.key)
      case 'all':
        return refused('This step takes only one HSM.')
      case 'any': {
        const all = place.what === 'zone' ? zones : hsms
        const one = all[drawn(seed, turn++, all.length)]
        return one === undefined ? refused(`There is no ${place.what}.`) : E.right(one)
      }
    }
  }

  return {
    number: ({ clusters, region, controllerAway }) => {
      if (controllerAway === true && zones.length > 0) return
      const [cluster] = clusters
      if (cluster !== undefined && cluster.clusterId !== numbered) hsms.length = 0
      numbered = cluster?.clusterId ?? numbered
      zones = [...(cluster?.availabilityZones ?? (region === undefined ? [] : homeZonesOf(region)))].sort(byText)
      const sorted = [...(cluster?.hsms ?? [])].sort((a, b) => byText(a.availabilityZone, b.availabilityZone))
      members = sorted.map(({ hsmId }) => hsmId)
      for (const { hsmId, availabilityZone } of sorted) {
        if (!hsms.includes(hsmId)) hsms.push(hsmId)
        zoneOfHsm.set(hsmId, availabilityZone)
      }
    },
    aimAtSessionKeys: ({ clusters: [cluster] }) => {
      const holders = cluster?.hsms.filter(({ sessionKeys = 0 }) => sessionKeys > 0) ?? []
      aimedAt = holders.toSorted((a, b) => (b.sessionKeys ?? 0) - (a.sessionKeys ?? 0))[0]?.hsmId
      hsms.sort((a, b) => Number(b === aimedAt) - Number(a === aimedAt))
    },
    zone: (word) => {
      const place = symbolicPlace(word)
      return place?._tag === 'zone' ? (zones[place.number - 1] ?? word) : word
    },
    hsm: async (word) => {
      const place = symbolicPlace(word)
      return place === undefined ? E.right(word) : resolve(place)
    },
    expand: (symbolic) => {
      const [place] = placesIn(symbolic['hsm'])
      if (place?._tag !== 'all') return [symbolic]
      const others = members.filter((hsm) => hsm !== aimedAt)
      const ordered = others.toSpliced(-1, 0, ...members.filter((hsm) => hsm === aimedAt))
      return ordered.slice(0, members.length - place.spared).map((hsm) => ({ ...symbolic, hsm }))
    },
    fault: async (symbolic) => {
      const real: Record<string, unknown> = {}
      for (const [key, value] of Object.entries(symbolic)) {
        const names: string[] = []
        for (const place of placesIn(value)) {
          const name = await resolve(place)
          if (E.isLeft(name)) return name
          names.push(name.right)
        }
        real[key] = key === 'fault' ? value : replacePlaces(value, () => names.shift() ?? '')
      }
      const fault = Fault.decode(real)
      return E.isRight(fault) ? fault : refused(fault.left[0]?.message ?? 'This cluster does not have this fault.')
    },
    zonesAt: (places) =>
      zones.filter((zone) => places.some((place) => place.endsWith(zone) || zoneOfHsm.get(place) === zone)),
  }
}
