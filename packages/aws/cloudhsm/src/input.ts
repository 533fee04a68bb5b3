/** The input of any operation, for rules that several operations share. */
export type Input = Readonly<Record<string, unknown>>

export const text = (input: Input, name: string): string | undefined => {
  const value = input[name]
  return typeof value === 'string' ? value : undefined
}
