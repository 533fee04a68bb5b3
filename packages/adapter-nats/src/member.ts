/** What stands at `path` in a value of unknown shape; `undefined` where the path ends early. */
export const member = (value: unknown, ...path: ReadonlyArray<string>): unknown => {
  let at: unknown = value
  for (const key of path) at = typeof at === 'object' && at !== null ? Reflect.get(at, key) : undefined
  return at
}
