import { isObject, parseJson } from '@hsmlab/base'

type Members = Readonly<Record<string, unknown>>

/** A statement that was added, removed, or changed under the same `sid`. `members` lists the changed members, such as `Action`. */
export type StatementChange = Readonly<{
  change: 'added' | 'removed' | 'changed'
  sid?: string
  members?: ReadonlyArray<string>
  from?: Members
  to?: Members
}>

/** `version` decides whether variables are replaced. */
export type Policy = Readonly<{ version: string | undefined; statements: ReadonlyArray<Members> }>

export const readPolicy = (text: string | undefined): Policy => {
  const document = parseJson(text)
  const { Version: version, Statement: statements = [] } = isObject(document) ? document : {}
  return {
    version: typeof version === 'string' ? version : undefined,
    statements: [statements].flat().flatMap((each): ReadonlyArray<Members> => (isObject(each) ? [each] : [])),
  }
}

/** A canonical text for comparing values. It ignores the order of members and list items, and brackets around a single value. */
const meaningOf = (value: unknown): string => {
  if (Array.isArray(value)) return [...new Set(value.map(meaningOf))].sort().join(',')
  if (!isObject(value)) return JSON.stringify(String(value))
  const members = Object.entries(value).map(([name, member]) => `${JSON.stringify(name)}:${meaningOf(member)}`)
  return `{${members.sort().join(';')}}`
}

const onlyIn = (statements: ReadonlyArray<Members>, others: ReadonlyArray<Members>): ReadonlyArray<Members> => {
  const meanings = new Set(others.map(meaningOf))
  return statements.filter((statement) => !meanings.has(meaningOf(statement)))
}

const sidOf = ({ Sid: sid }: Members): Readonly<{ sid?: string }> =>
  typeof sid === 'string' && sid !== '' ? { sid } : {}

const changed = (from: Members, to: Members): StatementChange => {
  const members = Object.keys({ ...from, ...to }).filter((name) => meaningOf(from[name]) !== meaningOf(to[name]))
  return { change: 'changed', ...sidOf(to), members, from, to }
}

/** Statements are paired by their `Sid`. A changed statement without a `Sid` is reported as removed and added. */
export const statementChanges = (before: Policy, after: Policy): ReadonlyArray<StatementChange> => {
  const gone = new Set(onlyIn(before.statements, after.statements))
  const bySid = new Map([...gone].map((statement) => [sidOf(statement).sid, statement]))
  bySid.delete(undefined)
  const come = onlyIn(after.statements, before.statements).map((to): StatementChange => {
    const from = bySid.get(sidOf(to).sid)
    return from !== undefined && gone.delete(from) ? changed(from, to) : { change: 'added', ...sidOf(to), to }
  })
  return [...[...gone].map((from): StatementChange => ({ change: 'removed', ...sidOf(from), from })), ...come]
}
