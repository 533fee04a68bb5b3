import { API_OPERATIONS, type ApiOperation } from '@hsmlab/operator-api'
import { markdownTable } from '../markdown.ts'

const INTRODUCTION = `# Operations of the HTTP API

[The HTTP API](../reference/http-api.md) has these operations. Members whose names end in \`Micros\` are in microseconds, and times count from 1970.`

const sectionOf = ({ method, path, summary, query = {}, required = [], body = {} }: ApiOperation): string => {
  const rows = Object.entries({ query, body: body === 'fault' ? {} : body }).flatMap(([place, parameters]) =>
    Object.entries(parameters).map(([name, each]) => [
      `\`${name}\``,
      required.includes(name) ? `${place}, required` : place,
      each.range === undefined || each.range.most > 1e6 ? each.summary : `${each.summary} (at most ${each.range.most})`,
    ]),
  )
  return [
    `## ${method} ${path}`,
    `${summary}.${body === 'fault' ? ' The body is a fault with its options, and may have `forMillis` and `confirm`.' : ''}`,
    ...(rows.length === 0 ? [] : [markdownTable(['Parameter', 'In', 'Meaning'], rows)]),
  ].join('\n\n')
}

export default (): string => [INTRODUCTION, ...Object.values<ApiOperation>(API_OPERATIONS).map(sectionOf)].join('\n\n')
