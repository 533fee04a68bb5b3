import type { Finding, FindingsReport } from './finding.ts'
import { explanationOf } from './rules.ts'

/** The findings of one rule and severity. */
export type FindingGroup = readonly [Finding, ...Finding[]]

export const findingGroups = (findings: ReadonlyArray<Finding>): ReadonlyArray<FindingGroup> => {
  const groups = new Map<string, [Finding, ...Finding[]]>()
  for (const each of findings) {
    const name = `${each.severity} ${each.rule}`
    if (groups.get(name)?.push(each) === undefined) groups.set(name, [each])
  }
  return [...groups.values()]
}

/** A text is empty if it belongs elsewhere. */
type FindingTexts = Readonly<Record<'message' | 'who' | 'fix', string>>

const sentencesOf = ({ message }: Finding): ReadonlyArray<string> => message.split(/(?<=\.) /)

/** Splits the texts of a group into those that all its findings share, and the rest of each finding. */
export const groupTexts = (
  group: FindingGroup,
): Readonly<{ shared: FindingTexts; ownOf: (finding: Finding) => FindingTexts }> => {
  const [first] = group
  const isShared = (has: (each: Finding) => boolean): boolean => group.length > 1 && group.every(has)
  const explanation = explanationOf(first.rule)
  const sentences = sentencesOf(first).filter((sentence) => isShared((each) => sentencesOf(each).includes(sentence)))
  const isSameWho = isShared(({ who }) => who === first.who)
  const isSameFix = isShared(({ mend }) => mend.text === first.mend.text)
  return {
    shared: {
      message: explanation ?? sentences.join(' '),
      who: isSameWho ? first.who : '',
      fix: isSameFix ? first.mend.text : '',
    },
    ownOf: (each) => ({
      message:
        explanation === undefined
          ? sentencesOf(each)
              .filter((sentence) => !sentences.includes(sentence))
              .join(' ')
          : '',
      who: isSameWho ? '' : each.who,
      fix: isSameFix ? '' : each.mend.text,
    }),
  }
}

/** Names a subject by its label, and adds its cluster if the report has several. A finding from before a reset is marked. */
export const subjectNamer = ({ findings, accepted }: FindingsReport): ((finding: Finding) => string) => {
  const clusters = new Set([...findings, ...accepted].flatMap(({ subject }) => subject.clusterId ?? []))
  return ({ subject: { kind, name, clusterId }, discarded }) => {
    const place = clusters.size < 2 || kind === 'cluster' || clusterId === undefined ? '' : ` in ${clusterId}`
    return `${name}${place}${discarded === undefined ? '' : ' (before a reset)'}`
  }
}
