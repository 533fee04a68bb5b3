import type { PrivateHome } from './private-home.ts'

export type Finding = Readonly<{
  id: string
  prefix: string
  test?: string
  cure: string
  rank: number
  sentence: string
  scenario: string
  repeats: boolean
}>

/** The fields of `hsmlab chaos explore --json` that tests read. */
export type ExploreResult = Readonly<{
  status: number | null
  findings: ReadonlyArray<Finding>
  notes: ReadonlyArray<string>
  notTried: number
  page: string
}>

export const runExplore = async (home: PrivateHome, ...args: ReadonlyArray<string>): Promise<ExploreResult> => {
  const { status, stdout, text } = await home.hsmlab('chaos', 'explore', '--json', ...args)
  if (status !== 0 && status !== 1) throw new Error(text)
  return { ...(JSON.parse(stdout.toString()) as ExploreResult), status }
}

export const idsOf = ({ findings }: ExploreResult): ReadonlyArray<string> => findings.map(({ id }) => id)

/** The different prefixes of the findings' ids. */
export const prefixesOf = ({ findings }: ExploreResult): ReadonlyArray<string> => [
  ...new Set(findings.map(({ prefix }) => prefix)),
]
