/** Asserts a condition of our own code, and throws if it fails, which stops the process. Never use it for input: decode that instead. */
export function invariant(condition: unknown, why: string): asserts condition {
  if (!condition) throw new Error(`invariant broken: ${why}`)
}
