import * as E from 'fp-ts/lib/Either.js'
import { awsError, type Outcome, type Refusal, refuse } from '@hsmlab/aws-front'
import { invalidArgument } from '../refusals.ts'

/** Bytes `from` (inclusive) to `to` (exclusive). */
export type ByteRange = Readonly<{ from: number; to: number }>

const RANGE = /^bytes=(\d*)-(\d*)$/

/**
 * Parses a Range header such as `bytes=0-99` or `bytes=-5`. `undefined` means the whole object. S3 supports only a single range, and
 * ignores multiple or malformed ranges.
 */
export const rangeIn = (header: string | undefined, size: number): Outcome<ByteRange | undefined> => {
  const [, first = '', last = ''] = RANGE.exec(header ?? '') ?? []
  if (first === '' && last === '') return E.right(undefined)
  if (first !== '' && last !== '' && Number(last) < Number(first)) return E.right(undefined)
  const from = first === '' ? Math.max(size - Number(last), 0) : Number(first)
  const to = first === '' || last === '' ? size : Math.min(Number(last) + 1, size)
  if (from < to) return E.right({ from, to })
  return E.left({
    ...awsError('InvalidRange', 'The requested range is not satisfiable', 416),
    members: { RangeRequested: header, ActualObjectSize: size },
  })
}

/** The source range of UploadPartCopy. It must have both a start and an end, and be within the source. */
export const copiedRange = (header: string | undefined, size: number): Outcome<ByteRange> => {
  if (header === undefined) return E.right({ from: 0, to: size })
  const wrong = (message: string): Refusal => invalidArgument(message, 'x-amz-copy-source-range', header)
  const [, first = '', last = ''] = RANGE.exec(header) ?? []
  const [from, to] = [Number(first), Number(last) + 1]
  if (first === '' || last === '' || to <= from) {
    return wrong(
      'The x-amz-copy-source-range value must be of the form bytes=first-last where first and last are the zero-based offsets of the first and last bytes to copy',
    )
  }
  if (from > size) return refuse('InvalidRequest', 'The specified copy range is invalid for the source object size')
  return to > size ? wrong(`Range specified is not valid for source object of size: ${size}`) : E.right({ from, to })
}
