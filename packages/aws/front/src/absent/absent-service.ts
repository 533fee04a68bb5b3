import type { HttpRequest, HttpResponse } from '@hsmlab/ports'
import { signatureScope } from '../access/signature-scope.ts'
import { errorResponse } from './error-response.ts'
import type { KnownService } from './known-service.ts'

const DEFAULT_REGION = 'us-east-1'

/**
 * The endpoint variable of a service, such as `AWS_ENDPOINT_URL_DYNAMODB_STREAMS` ("Service-specific endpoints", AWS SDKs and Tools
 * Reference Guide).
 */
const variableOf = ({ serviceId }: KnownService): string =>
  `AWS_ENDPOINT_URL_${serviceId.replace(/[ -]/g, '_').toUpperCase()}`

/** Alternatives for missing services that users' files often combine with a cluster or a key. */
const WAYS_OUT: Readonly<Record<string, string>> = {
  CloudFormation: "Make the stack's resources with Terraform or the AWS CLI.",
  Lambda: "Run the function's code as a local program, with the variables of `hsmlab env`.",
  'Secrets Manager': 'Give the secret as a variable, or encrypt it with KMS and keep it in S3.',
  SNS: 'Leave out the topic, its subscriptions and the settings that name it.',
  SSM: 'Give parameters as variables. For an image, use data "aws_ami" with most_recent = true, owners = ["amazon"] and the filter name = "al2023-ami-2023.*-x86_64".',
}

/** The error message for calls of a service that hsmlab does not have. */
export const absenceOf = (service: KnownService, request: HttpRequest): string => {
  const region = signatureScope(request)?.region ?? DEFAULT_REGION
  const address = `https://${service.host.replace('{region}', region)}`
  const wayOut = WAYS_OUT[service.serviceId]
  return `hsmlab does not have ${service.title}. ${wayOut === undefined ? '' : `${wayOut} `}To send its calls to AWS instead, set ${variableOf(service)}=${address}, or give that address to aws --endpoint-url. The kits for Node and pytest let a call reach AWS only with the option "services".`
}

/** AWS's own error codes for unsupported operations. */
const CODES = {
  json: 'UnknownOperationException',
  ec2: 'InvalidAction',
  query: 'InvalidAction',
  rest: 'NotImplemented',
}

/**
 * Refuses a request to a service that hsmlab does not have. SDKs do not retry status 400. A response to HEAD has no body, so only its
 * status can signal the cause.
 */
export const refuseAbsent = (request: HttpRequest, service: KnownService, id: string): HttpResponse =>
  errorResponse(request, service, id, {
    status: request.method === 'HEAD' ? 501 : 400,
    message: absenceOf(service, request),
    codes: CODES,
  })
