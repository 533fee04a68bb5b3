/** A running hash over all events. Two runs of one seed must have the same hash. */
export interface TraceHash {
  readonly addBytes: (bytes: Uint8Array) => void
  readonly addText: (text: string) => void
  /** Adds a frequently repeated string: in full the first time, and as a number afterwards. */
  readonly addName: (name: string) => void
  readonly addNumber: (value: number) => void
  /** 16 hexadecimal digits. */
  readonly digest: () => string
}

const noop = (): void => undefined

/** A no-op hash for histories that are not compared. */
export const noTrace: TraceHash = {
  addBytes: noop,
  addText: noop,
  addName: noop,
  addNumber: noop,
  digest: () => '',
}

const hex = (word: number): string => (word >>> 0).toString(16).padStart(8, '0')

/** Two multiplicative 32-bit hashes (FNV-1a and a variant). Fast, but not cryptographic. */
export const traceHash = (): TraceHash => {
  let a = 0x811c9dc5
  let b = 0x9747b28c
  const add = (value: number): void => {
    a = Math.imul(a ^ value, 0x01000193)
    b = Math.imul(b ^ (value + 1), 0x85ebca6b)
    b ^= b >>> 15
  }
  const number = new DataView(new ArrayBuffer(8))
  const words = new Int32Array(number.buffer)
  const addText = (text: string): void => {
    for (let i = 0; i < text.length; i += 1) add(text.charCodeAt(i))
    add(text.length)
  }
  const names = new Map<string, number>()
  return {
    addBytes: (bytes) => {
      const { length } = bytes
      let i = 0
      for (; i + 4 <= length; i += 4) {
        add((bytes[i] ?? 0) | ((bytes[i + 1] ?? 0) << 8) | ((bytes[i + 2] ?? 0) << 16) | ((bytes[i + 3] ?? 0) << 24))
      }
      for (; i < length; i += 1) add(bytes[i] ?? 0)
      add(length)
    },
    addText,
    addName: (name) => {
      const known = names.get(name)
      if (known !== undefined) return add(known)
      names.set(name, names.size)
      addText(name)
    },
    addNumber: (value) => {
      number.setFloat64(0, value)
      for (const word of words) add(word)
    },
    digest: () => hex(a) + hex(b),
  }
}
