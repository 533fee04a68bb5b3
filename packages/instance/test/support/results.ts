import * as E from 'fp-ts/lib/Either.js'

export const right = <A>(result: E.Either<unknown, A>): A => {
  if (E.isLeft(result)) throw new Error(JSON.stringify(result.left))
  return result.right
}

export const refusedWith = (code: string) => ({ left: { code } })
