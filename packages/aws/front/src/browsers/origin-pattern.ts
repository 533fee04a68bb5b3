/** A pattern has one `*` at most. */
export const fitsPattern = (pattern: string, text: string): boolean => {
  const [start = '', end] = pattern.split('*', 2)
  if (end === undefined) return pattern === text
  return text.length >= start.length + end.length && text.startsWith(start) && text.endsWith(end)
}
