import { dataMembers, type LogTypes, objectText } from './data-members.ts'
import { pageText } from './page-text.ts'

const PAGE = 'docs/appendix/events.md'
const DECLARATION = 'packages/node-client/src/events/event-data.ts'

/** The attributes of a key and the parameters of a fault are long and occur in several types, so they get names. */
const declarationText = (logs: ReadonlyArray<LogTypes>): string => {
  const all = logs.flatMap(({ types }) => types.flatMap(({ members }) => members))
  const [attributes = '', fault = ''] = ['attributes', 'fault'].map(
    (name) => all.find((each) => each.name === name)?.type,
  )
  const body = logs.flatMap(({ log, types }) => [
    `  ${log.includes('-') ? `'${log}'` : log}: {`,
    ...types.map(
      ({ type, members }) =>
        `    ${type}: ${objectText(members).replaceAll(attributes, 'KeyAttributes').replace(fault, 'Fault')}`,
    ),
    '  }',
  ])
  return `// Generated from packages/lab/audit/src/events/lines by: npm run docs:appendix

/** The attributes of an HSM's key, with the names of \`hsmlab replay\`. */
// prettier-ignore
export type KeyAttributes = ${attributes}

/** A fault with its parameters. */
// prettier-ignore
type Fault =
  | ${fault.replaceAll('} | {', '}\n  | {')}

/** The \`data\` of each event, by its kind of log and its type. */
// prettier-ignore
export interface EventData {
${body.join('\n')}
}
`
}

/** The current text of each file that is generated from the line tables. */
export const generatedFiles = (): ReadonlyMap<string, string> => {
  const logs = dataMembers()
  return new Map([
    [PAGE, pageText(logs)],
    [DECLARATION, declarationText(logs)],
  ])
}
