import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { postDirectly } from '../local/post-directly.ts'
import { type Credentials, signedHeaders } from './signed-headers.ts'

const ErrorBody = t.exact(t.partial({ __type: t.string, Message: t.string }))

export type AwsEndpoint = Readonly<{ url: string; region: string; credentials: Credentials }>

const ANSWER_MILLIS_MAX = 10_000

/** Calls an operation of the CloudHSM V2 API. Left: the error message. */
export const postSigned = async (
  endpoint: AwsEndpoint,
  operation: 'CreateHsm' | 'DescribeClusters',
  input: object,
): Promise<E.Either<string, unknown>> => {
  const body = JSON.stringify(input)
  const target = `BaldrApiService.${operation}`
  try {
    const headers = await signedHeaders({ ...endpoint, service: 'cloudhsm', target, body, at: new Date() })
    const answer = await postDirectly(endpoint.url, headers, body, ANSWER_MILLIS_MAX)
    const parsed: unknown = JSON.parse(answer.text)
    if (answer.status === 200) return E.right(parsed)
    const error = ErrorBody.decode(parsed)
    const details = E.isRight(error) ? [error.right.__type, error.right.Message] : []
    return E.left(
      [`${endpoint.url} answered ${answer.status}`, ...details].filter((word) => word !== undefined).join(': '),
    )
  } catch {
    return E.left(
      `The AWS endpoint ${endpoint.url} does not answer. Start hsmlab with hsmlab up or docker compose up, or set another endpoint with --endpoint`,
    )
  }
}
