/**
 * Symbolic names of places, which work on any cluster. `zone-1` to `zone-9` are the zones in order, and `hsm-1` to `hsm-29` are the HSMs in
 * zone order. `creator of k1` is the HSM that created the key k1. The seed of the run chooses `any-zone` and `any-hsm`. `all-hsms` and
 * `all-hsms-but-one` repeat a fault for each of these HSMs. All other names are literal.
 */
export type SymbolicPlace =
  | Readonly<{ _tag: 'zone'; number: number; isNats: boolean }>
  | Readonly<{ _tag: 'hsm'; number: number }>
  | Readonly<{ _tag: 'creator'; key: string }>
  | Readonly<{ _tag: 'any'; what: 'zone' | 'hsm' }>
  | Readonly<{ _tag: 'all'; spared: 0 | 1 }>

export const symbolicPlace = (text: string): SymbolicPlace | undefined => {
  const zone = /^(nats-)?zone-([1-9])$/.exec(text)
  if (zone !== null) return { _tag: 'zone', number: Number(zone[2]), isNats: zone[1] !== undefined }
  const hsm = /^hsm-([1-9]|[12]\d)$/.exec(text)
  if (hsm !== null) return { _tag: 'hsm', number: Number(hsm[1]) }
  if (text === 'any-zone') return { _tag: 'any', what: 'zone' }
  if (text === 'any-hsm') return { _tag: 'any', what: 'hsm' }
  if (text === 'all-hsms') return { _tag: 'all', spared: 0 }
  if (text === 'all-hsms-but-one') return { _tag: 'all', spared: 1 }
  const creator = /^creator of ([A-Za-z][A-Za-z0-9_-]*)$/.exec(text)
  return creator?.[1] === undefined ? undefined : { _tag: 'creator', key: creator[1] }
}

const exampleOf = (place: SymbolicPlace): string => {
  if (place._tag === 'zone') return `${place.isNats ? 'nats-' : ''}us-east-1a`
  return place._tag === 'any' && place.what === 'zone' ? 'us-east-1a' : 'hsm-aaaaaaaaaaa'
}

/** Replaces each symbolic place in a fault's parameter, which may be a string, a list or a comma-separated string. */
export const replacePlaces = (value: unknown, place: (place: SymbolicPlace) => string): unknown => {
  if (Array.isArray(value)) return value.map((each) => replacePlaces(each, place))
  if (typeof value !== 'string') return value
  return value
    .split(',')
    .map((each) => {
      const found = symbolicPlace(each.trim())
      return found === undefined ? each.trim() : place(found)
    })
    .join(',')
}

/** Puts example places into a fault, so that it can be validated without a cluster. */
export const withExamplePlaces = (value: unknown): unknown => replacePlaces(value, exampleOf)

/** Lists the symbolic places in a fault's parameter. */
export const placesIn = (value: unknown): ReadonlyArray<SymbolicPlace> => {
  const found: SymbolicPlace[] = []
  replacePlaces(value, (place) => {
    found.push(place)
    return ''
  })
  return found
}
