/** Computes a value on first use. */
export const lazy = <A>(make: () => A): (() => A) => {
  let created: { value: A } | undefined
  return () => (created ??= { value: make() }).value
}
