import { parse } from 'yaml'
import { read } from '../support/repository.ts'
import { markdownTable } from './markdown.ts'

/** One behaviour of AWS, and how hsmlab compares. */
export type Comparison = Readonly<{
  aws: string
  topic?: string
  source: string
  sign: string
  hsmlab: string
  tests?: ReadonlyArray<string>
}>

export const BY_SUBJECT = parse(read('internals/differences.yaml')) as Readonly<
  Record<string, ReadonlyArray<Comparison>>
>

/** The marks of the rows that can change a result, with the heading of their table. */
export const MARKS = {
  'Uncaught: ': 'Differences that strict mode does not catch',
  'Rule: ': 'Rules that hold by default',
  'Lenient: ': 'Differences that strict mode removes',
  'Stricter.': 'What hsmlab refuses or lacks',
}

export const markOf = ({ hsmlab }: Comparison): string | undefined =>
  Object.keys(MARKS).find((mark) => hsmlab.includes(mark))

/** A table for a page of the appendix. */
export const comparisonTable = (rows: ReadonlyArray<Comparison>): string =>
  markdownTable(
    ['AWS', 'Source', '', 'hsmlab'],
    rows.map(({ aws, source, sign, hsmlab }) => [aws, source, sign, hsmlab]),
  ).replaceAll('](docs/', '](../')
