/** Reads `true` and `false`, also in quotes, and YAML 1.1's `yes`, `no`, `on` and `off`. Returns `undefined` for any other value. */
export const yamlBoolean = (value: unknown): boolean | undefined => {
  if (typeof value !== 'string') return typeof value === 'boolean' ? value : undefined
  if (/^(?:true|yes|on)$/i.test(value)) return true
  return /^(?:false|no|off)$/i.test(value) ? false : undefined
}

/** Reads a number, or a decimal number in quotes. Returns `undefined` for any other value. */
export const yamlNumber = (value: unknown): number | undefined => {
  if (typeof value === 'string') return /^-?\d{1,15}(?:\.\d{1,15})?$/.test(value) ? Number(value) : undefined
  return typeof value === 'number' ? value : undefined
}
