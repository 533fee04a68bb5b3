/** Returns the first name that `table` has for `value`, or the value in hexadecimal if it has none. */
export const nameOf = (table: Readonly<Record<string, number>>, value: number): string => {
  for (const name in table) if (table[name] === value) return name
  return `0x${value.toString(16).padStart(8, '0')}`
}
