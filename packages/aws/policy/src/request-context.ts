import type { ConditionKey, KeyPrefix } from './key-table.ts'

/** `isDefault`: the request omits the parameter. Operators compare its default value, but `Null` treats the key as missing. */
type Values = ReadonlyArray<string> & Readonly<{ isDefault?: true }>

/** The values of a request's condition keys, by lowercase key name. */
export interface RequestContext {
  readonly get: (key: string) => Values | undefined
}

/** `undefined` or an empty list: the request has no value for the key. */
export type ConditionValues = Readonly<{ [Key in ConditionKey]?: string | number | boolean | Values | undefined }>

export const byDefault = (value: string): Values => Object.assign([value], { isDefault: true } as const)

/** One key for each tag: `aws:ResourceTag/team`. */
export const tagValues = (
  prefix: KeyPrefix,
  tags: ReadonlyArray<Readonly<{ key: string; value: string }>> = [],
): ConditionValues => Object.fromEntries(tags.map(({ key, value }) => [prefix + key, value]))

const byKey = (values: ConditionValues): ReadonlyMap<string, Values> => {
  const map = new Map<string, Values>()
  for (const [key, value] of Object.entries(values)) {
    if (value === undefined) continue
    const list = typeof value === 'object' ? value : [String(value)]
    if (list.length > 0) map.set(key.toLowerCase(), list)
  }
  return map
}

/** Computes the values lazily, because most policies have no conditions. */
export const requestContext = (collect: () => ConditionValues): RequestContext => {
  let values: ReadonlyMap<string, Values> | undefined
  return { get: (key) => (values ??= byKey(collect())).get(key) }
}
