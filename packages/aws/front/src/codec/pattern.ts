const compiled = new Map<string, RegExp>()

/** AWS's patterns use Java syntax, and some compile only without the `u` flag. The whole value must match. */
const compile = (pattern: string): RegExp => {
  const whole = `^(?:${pattern})$`
  try {
    return new RegExp(whole, 'u')
  } catch {
    return new RegExp(whole)
  }
}

export const patternOf = (pattern: string): RegExp => compiled.getOrInsertComputed(pattern, compile)
