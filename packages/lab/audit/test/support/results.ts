import * as E from 'fp-ts/lib/Either.js'

export const DAMAGE = { code: 'LogDamaged', message: 'The log is damaged.' }

export const right = <A>(result: E.Either<unknown, A>): A => {
  if (E.isLeft(result)) throw new Error(JSON.stringify(result.left))
  return result.right
}
