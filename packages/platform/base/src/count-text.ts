const plural = (count: number, noun: string): string => (count === 1 ? noun : `${noun}s`)

/** Formats a count with its noun: `1 key`, `1200 keys`. */
export const countText = (count: number, noun: string): string => `${count} ${plural(count, noun)}`

/** Like `countText`, with thousands separators: `1,200 keys`. */
export const groupedCountText = (count: number, noun: string): string =>
  `${count.toLocaleString('en')} ${plural(count, noun)}`
