import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import type { CORSRule } from '../model.ts'
import type { Rows, S3 } from '../s3.ts'
import type { Bucket } from '../state/state.ts'
import { changes, reads, removes } from './setting-row.ts'

const RULES_MAX = 100
const METHODS = ['GET', 'PUT', 'POST', 'DELETE', 'HEAD']

const hasManyWildcards = (text: string): boolean => text.split('*').length > 2

const problemOf = (rule: CORSRule): string | undefined => {
  const method = rule.AllowedMethods.find((each) => !METHODS.includes(each))
  if (method !== undefined) {
    return `Found unsupported HTTP method in CORS config. Unsupported method is ${method}`
  }
  const origin = rule.AllowedOrigins.find(hasManyWildcards)
  if (origin !== undefined) return `AllowedOrigin "${origin}" can not have more than one wildcard.`
  const header = rule.AllowedHeaders?.find(hasManyWildcards)
  if (header !== undefined) return `AllowedHeader "${header}" can not have more than one wildcard.`
  const exposed = rule.ExposeHeaders?.find((each) => each.includes('*'))
  return exposed === undefined
    ? undefined
    : `ExposeHeader "${exposed}" contains wildcard. We currently do not support wildcard for ExposeHeader.`
}

const checked = (rules: ReadonlyArray<CORSRule>): Outcome<ReadonlyArray<CORSRule>> => {
  if (rules.length === 0 || rules.length > RULES_MAX) {
    return refuse('MalformedXML', `A CORS configuration has 1 to ${RULES_MAX} rules.`)
  }
  const [problem] = rules.flatMap((rule) => problemOf(rule) ?? [])
  return problem === undefined ? E.right(rules) : refuse('InvalidRequest', problem)
}

export const corsRulesOf = ({ settings }: Bucket): ReadonlyArray<CORSRule> =>
  (settings.cors as ReadonlyArray<CORSRule> | undefined) ?? []

export const corsRows = (s3: S3): Rows<'GetBucketCors' | 'PutBucketCors' | 'DeleteBucketCors'> => ({
  GetBucketCors: reads(s3, 'GetBucketCors', (bucket) =>
    bucket.settings.cors === undefined
      ? refuse('NoSuchCORSConfiguration', 'The CORS configuration does not exist', 404)
      : E.right({ CORSRules: corsRulesOf(bucket) }),
  ),
  PutBucketCors: changes(s3, 'PutBucketCors', 'cors', ({ CORSConfiguration }) => checked(CORSConfiguration.CORSRules)),
  DeleteBucketCors: removes(s3, 'DeleteBucketCors', 'cors'),
})
