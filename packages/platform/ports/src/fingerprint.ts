/** Longer texts and byte strings are told apart by their length and this many leading bytes. */
const PREFIX_MAX = 4096
const DEPTH_MAX = 8

const mix = (hash: number, value: number): number => Math.imul(hash ^ value, 0x0100_0193)

const hashInto = (hash: number, value: unknown, depth: number): number => {
  if (typeof value === 'number' || typeof value === 'boolean') return hashInto(hash, String(value), depth)
  if (typeof value === 'string' || value instanceof Uint8Array) {
    let next = mix(hash, value.length)
    for (let at = 0; at < Math.min(value.length, PREFIX_MAX); at += 1)
      next = mix(next, typeof value === 'string' ? value.charCodeAt(at) : (value[at] ?? 0))
    return next
  }
  if (typeof value !== 'object' || value === null || depth === DEPTH_MAX || Symbol.asyncIterator in value) return hash
  return Object.entries(value).reduce(
    (next, [name, member]) => hashInto(hashInto(next, name, depth), member, depth + 1),
    hash,
  )
}

/** A 32-bit FNV-1a hash that recognizes repeated arguments. Streams are ignored. Keep it in memory: it may derive from secrets. */
export const fingerprintOf = (value: unknown): number => hashInto(0x811c_9dc5, value, 0)
