/** Returns the result, or `undefined` if a library throws on invalid input such as a wrong tag or a malformed key. */
export const unlessThrown = <A>(compute: () => A): A | undefined => {
  try {
    return compute()
  } catch {
    return undefined
  }
}
