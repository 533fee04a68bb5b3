import * as E from 'fp-ts/lib/Either.js'
import type { Dependant } from '@hsmlab/aws-kit'
import type { Problem } from '@hsmlab/operator-api'
import type { Dependants } from './dependants.ts'

const LISTED_MAX = 10

const S3_ARN = /^arn:[^:]*:s3:::/

/** An object's name selects all its versions, and a bucket's name its default key. Other resources are selected by their ARN, or by the identifier at its end. */
const isNamed = (typed: string, { name }: Dependant): boolean => {
  if (typed.startsWith('s3://')) return [name, `${name}/`].includes(typed) || name.startsWith(`${typed}?versionId=`)
  const [shorter, longer] = typed.length < name.length ? [typed, name] : [name, typed]
  return shorter === longer || (!name.startsWith('s3://') && ['/', ':'].some((sign) => longer.endsWith(sign + shorter)))
}

/**
 * Finds the ARN of the KMS key that a resource depends on. Fails with `KeyAmbiguous` if the name selects resources under several keys, and
 * with `unknown` if it selects none.
 */
export const keyOfDependant = (
  { dependants, broken }: Dependants,
  given: string,
  unknown: Problem,
): E.Either<Problem, string> => {
  const typed = given.replace(S3_ARN, 's3://')
  const byKey = new Map(dependants.filter((each) => isNamed(typed, each)).map((each) => [each.keyArn, each]))
  const [first] = byKey.keys()
  if (byKey.size > 1) {
    const listed = [...byKey.values()]
      .slice(0, LISTED_MAX)
      .map(({ kind, name, keyArn }) => `  ${keyArn}  ${kind} ${name}`)
    const message = [`${JSON.stringify(given)} depends on ${byKey.size} keys. Name one of them:`, ...listed].join('\n')
    return E.left({ code: 'KeyAmbiguous', message })
  }
  if (first !== undefined) return E.right(first)
  const lack = /^s3:\/\/[^/]+\/?$/.test(typed)
    ? 'has no default KMS key. Name one of its objects'
    : 'is not encrypted under a KMS key'
  const message = /^(?:s3:\/\/|vol-|snap-)/.test(typed)
    ? `${JSON.stringify(given)} does not exist now, or ${lack}.`
    : unknown.message
  return E.left({ ...unknown, message: [message, ...broken.map((each) => each.message)].join('\n') })
}
