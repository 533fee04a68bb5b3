import * as E from 'fp-ts/lib/Either.js'
import { type Call, failedByRule, type Operation, type Outcome } from '@hsmlab/aws-front'
import { askAboutBucket } from '../buckets/ask-about-bucket.ts'
import { placeOf } from '../objects/copy-source.ts'
import { checkTagCharacters } from '../objects/tag-rules.ts'
import { accessDenied } from '../refusals.ts'
import type { S3 } from '../s3.ts'
import { aclProblem } from './acl.ts'
import { refusalIn, withConditionValues } from './condition-values.ts'

type Input = Readonly<Record<string, unknown>>
type Row = Operation<Input, unknown>

/** A caller that may not list a bucket must not learn that an object is missing ("GetObject", Amazon S3 API Reference). */
const withoutHints = (s3: S3, input: Input, call: Call, outcome: Outcome<unknown>): Outcome<unknown> => {
  if (E.isRight(outcome) || outcome.left.code !== 'NoSuchKey') return outcome
  const source = typeof input['CopySource'] === 'string' ? placeOf(input['CopySource']) : undefined
  const bucket = source !== undefined && E.isRight(source) ? source.right.Bucket : String(input['Bucket'])
  const denied = refusalIn(s3, askAboutBucket(s3, 'ListBucket', bucket), {}, call)
  if (denied === undefined) return outcome
  const { cause, cure } = denied.reason
  return accessDenied(
    `The object does not exist, and S3 reveals that only to callers that may list the bucket. ${cause}`,
    cure,
  )
}

/**
 * Adds S3's access control to the rows: permission checks get the request's condition values, object ACLs must not grant access to others,
 * and a missing object is revealed only to callers that may list the bucket.
 */
export const withAccessControl = <Table extends object>(s3: S3, table: Table): Table =>
  Object.fromEntries(
    Object.entries(table as Readonly<Record<string, Row>>).map(([name, row]): readonly [string, Row] => {
      const { asks } = row
      const run: Row['run'] = async (input, call) => {
        const tags = s3.strictness.isChecked() ? checkTagCharacters(input) : undefined
        if (tags !== undefined && E.isLeft(tags) && s3.strictness.refuses('tag-characters'))
          return failedByRule('tag-characters', tags, 'Use only letters, digits, spaces and + - = . _ : / @ in tags.')
        const problem = aclProblem(s3, input)
        return problem === undefined ? withoutHints(s3, input, call, await row.run(input, call)) : E.left(problem)
      }
      if (asks === undefined) return [name, { ...row, run }]
      const checkedAsks: Row['asks'] = async (input, call) => {
        const asked = await asks(input, call)
        return 'code' in asked ? asked : asked.map((ask) => withConditionValues(s3, ask, input, call))
      }
      return [name, { ...row, asks: checkedAsks, run }]
    }),
  ) as Table
