/** Returns the property at `path` in a value of unknown shape, or `undefined` if the path does not exist. */
export const member = (value: unknown, ...path: ReadonlyArray<string>): unknown => {
  let at: unknown = value
  for (const key of path) at = typeof at === 'object' && at !== null ? Reflect.get(at, key) : undefined
  return at
}
