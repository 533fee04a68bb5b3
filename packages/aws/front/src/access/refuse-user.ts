import { type HttpIncoming, type HttpResponse, type Random, readWhole, type UserRefusal, withBody } from '@hsmlab/ports'
import { errorResponse } from '../absent/error-response.ts'
import { findService, isForBucket } from '../absent/find-service.ts'
import { isForm } from '../codec/form.ts'
import { BODY_SIZE_MAX } from '../receive.ts'
import { requestId } from '../request-id.ts'

const DENIED = {
  json: 'AccessDeniedException',
  ec2: 'UnauthorizedOperation',
  query: 'AccessDenied',
  rest: 'AccessDenied',
}
const UNAVAILABLE = {
  json: 'ServiceUnavailable',
  ec2: 'Unavailable',
  query: 'ServiceUnavailable',
  rest: 'ServiceUnavailable',
}

/** Refuses another user of this machine, in the protocol of the request. No service sees the request. */
export const refuseUser = async (
  random: Random,
  incoming: HttpIncoming,
  { status, message }: UserRefusal,
): Promise<HttpResponse> => {
  // Forms name their service in the body.
  const hasForm = isForm(incoming) && !isForBucket(incoming)
  const request = hasForm ? await readWhole(incoming, BODY_SIZE_MAX) : withBody(incoming, new Uint8Array(0))
  const service = findService(request)
  if (service === undefined)
    return { status, headers: { 'content-type': 'text/plain; charset=utf-8' }, body: `${message}\n` }
  return errorResponse(request, service, requestId(random), {
    status,
    message,
    codes: status === 403 ? DENIED : UNAVAILABLE,
  })
}
