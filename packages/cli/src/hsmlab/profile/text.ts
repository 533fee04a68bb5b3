import { visible } from '@hsmlab/base'
import { type Profile, profileTables, summaryLines } from '@hsmlab/profile'
import { textTable } from '../table.ts'

/** The page and the JSON have all rows. */
const ROWS_MAX = 20

const tableText = ({ title, rows: [heads = [], ...rows] }: ReturnType<typeof profileTables>[number]): string => {
  const visible = [heads.map((head) => head.toUpperCase()), ...rows.slice(0, ROWS_MAX)]
  const more = rows.length > ROWS_MAX ? [`  The page has ${rows.length - ROWS_MAX} more.`] : []
  return [title, textTable(visible, '  '), ...more].join('\n')
}

/** Formats a profile for the terminal. The verdict comes last. */
export const profileText = (profile: Profile): string => {
  const summary = summaryLines(profile).map(visible).join('\n')
  if (profile.verdict === 'not-recorded') return summary
  const warnings = profile.warnings.map(
    ({ rule, evidence, advice }, index) => `${index + 1}. ${rule}: ${visible(evidence)}\n   ${advice}`,
  )
  return [...profileTables(profile).map(tableText), ...warnings, summary].join('\n\n')
}
