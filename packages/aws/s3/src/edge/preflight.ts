import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, awsError, refuse } from '@hsmlab/aws-front'
import type { HttpHead, HttpResponse } from '@hsmlab/ports'
import { type CorsRule, preflightHeaders } from './cors.ts'

const notAllowed = (why: string, { path, headers }: HttpHead): AwsError => ({
  ...awsError('AccessForbidden', `CORSResponse: ${why}`, 403),
  members: {
    Method: headers['access-control-request-method'],
    ResourceType: /^\/[^/]+\/./.test(path) ? 'OBJECT' : 'BUCKET',
  },
})

/** Handles a browser's CORS preflight request ("OPTIONS object"). */
export const preflight = (head: HttpHead, rules: ReadonlyArray<CorsRule>): E.Either<AwsError, HttpResponse> => {
  if (head.headers['origin'] === undefined) {
    return refuse('BadRequest', 'Insufficient information. Origin request header needed.', 400)
  }
  const method = head.headers['access-control-request-method']
  if (method === undefined) {
    return refuse('BadRequest', 'Invalid Access-Control-Request-Method: null', 400)
  }
  if (rules.length === 0) return E.left(notAllowed('CORS is not enabled for this bucket.', head))
  const headers = preflightHeaders(rules, head)
  return headers === undefined
    ? E.left(
        notAllowed(
          "This CORS request is not allowed. This is usually because the evaluation of Origin, request method / Access-Control-Request-Method or Access-Control-Request-Headers are not whitelisted by the resource's CORS spec.",
          head,
        ),
      )
    : E.right({ status: 200, headers, body: '' })
}
