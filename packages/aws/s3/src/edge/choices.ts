import { type AwsError, readQuery } from '@hsmlab/aws-front'
import { CHECKSUM_KINDS, type HttpHead } from '@hsmlab/ports'
import { MODEL } from '../model.ts'
import { s3Error } from './s3-error.ts'

/** Validates headers and parameters with enumerated values. The messages match recorded AWS responses. */

type Headers = HttpHead['headers']

const OWNERSHIP = 'x-amz-object-ownership'
const SDK_ALGORITHM = 'x-amz-sdk-checksum-algorithm'
const ALGORITHMS = ['x-amz-checksum-algorithm', SDK_ALGORITHM]
const IN_ANY_CASE = [...ALGORITHMS, 'x-amz-checksum-mode']

const ARGUMENTS: ReadonlyArray<readonly [name: string, shape: string, message: string]> = [
  ['encoding-type', 'EncodingType', 'Invalid Encoding Method specified in Request'],
  ['x-amz-object-lock-mode', 'ObjectLockMode', 'Unknown wormMode directive.'],
]

const isOf = (shape: string, value: string): boolean => MODEL.shapes[shape]?.enum?.includes(value) === true

/** Normalizes header values to the model's spelling. Some clients name their checksum algorithm only as a trailer. */
export const withChoicesSpelled = (headers: Headers): Headers => {
  const trailing = /x-amz-checksum-(\w+)/i.exec(headers['x-amz-trailer'] ?? '')?.[1]
  const spelled = IN_ANY_CASE.flatMap((name) => {
    const value = headers[name] ?? (name === SDK_ALGORITHM ? trailing : undefined)
    return value === undefined ? [] : [[name, value.toUpperCase()] as const]
  })
  return spelled.length === 0 ? headers : { ...headers, ...Object.fromEntries(spelled) }
}

export const choiceProblem = ({ headers, query = '' }: HttpHead): AwsError | undefined => {
  if (ALGORITHMS.some((name) => !isOf('ChecksumAlgorithm', headers[name] ?? CHECKSUM_KINDS[0]))) {
    const valid = CHECKSUM_KINDS.join(', ')
    return s3Error(
      'InvalidRequest',
      `Checksum algorithm provided is unsupported. Please try again with any of the valid types: [${valid}]`,
    )
  }
  const { [OWNERSHIP]: ownership, 'x-amz-transition-default-minimum-object-size': size } = headers
  if (ownership !== undefined && !isOf('ObjectOwnership', ownership))
    return s3Error('InvalidArgument', `Invalid ${OWNERSHIP} header: ${ownership}`, { ArgumentName: OWNERSHIP })
  if (size !== undefined && !isOf('TransitionDefaultMinimumObjectSize', size))
    return s3Error('InvalidRequest', `Invalid TransitionDefaultMinimumObjectSize found: ${size}`)
  for (const [name, shape, message] of ARGUMENTS) {
    const value = query.includes(name) ? readQuery(query).get(name) : headers[name]
    if (typeof value === 'string' && !isOf(shape, value))
      return s3Error('InvalidArgument', message, { ArgumentName: name, ArgumentValue: value })
  }
  return undefined
}
