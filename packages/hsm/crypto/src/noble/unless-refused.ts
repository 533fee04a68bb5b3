/** Returns the result, or `undefined` if noble throws, for example on a wrong tag or a point of small order. */
export const unlessRefused = <A>(compute: () => A): A | undefined => {
  try {
    return compute()
  } catch {
    return undefined
  }
}
