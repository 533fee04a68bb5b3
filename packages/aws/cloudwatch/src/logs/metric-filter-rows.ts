import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse, type Table } from '@hsmlab/aws-front'
import { smallListing } from '@hsmlab/aws-kit'
import { asksAboutGroups } from './asks.ts'
import { readFilterPattern } from './filter-pattern.ts'
import { changeGroup, type Groups, invalid, ofClusters } from './group-rows.ts'
import { CLUSTER_PREFIX, groupArnOf, noSuchGroup, ownGroups } from './log-group.ts'
import type { Operations, PutMetricFilterRequest } from './model.ts'
import { logsPage } from './page.ts'
import { filtersBut, type CreatedGroup, type MetricFilter } from './state.ts'

/** "CloudWatch Logs quotas". */
const FILTERS_MAX = 100

/** Only the groups of clusters receive events. So other groups accept patterns with fields without parsing them. */
const check = ({ logGroupName, filterPattern, metricTransformations }: PutMetricFilterRequest): Outcome<unknown> => {
  const hasFields = /^\s*[{[]/.test(filterPattern)
  for (const { metricNamespace, metricValue, dimensions = {} } of metricTransformations) {
    if (metricNamespace.startsWith('AWS/')) return invalid('Namespaces that begin with AWS/ are those of AWS services.')
    if (!hasFields && !/^-?\d+(?:\.\d+)?$/.test(metricValue))
      return invalid('metricValue must be a number, because this filter pattern has no fields.')
    if (!hasFields && Object.keys(dimensions).length > 0)
      return invalid('The specified filter pattern does not support dimensions.')
  }
  return logGroupName.startsWith(CLUSTER_PREFIX) ? readFilterPattern(filterPattern) : E.right(undefined)
}

const describeFilters = ({ name: logGroupName, filters = [] }: CreatedGroup) =>
  filters.map(({ settings, at }) => ({ ...settings, logGroupName, creationTime: Math.floor(at / 1000) }))

/** Puts, lists, tests and deletes metric filters. `filter-counts.ts` applies them. */
export const metricFilterRows = (groups: Groups): Table<Operations> => ({
  PutMetricFilter: {
    asks: (input, { caller }) => asksAboutGroups(groups.log.state(), 'PutMetricFilter', caller.accountRegion, input),
    run: (input, call) => {
      const checked = check(input)
      if (E.isLeft(checked)) return checked
      const { logGroupName, filterName, filterPattern, metricTransformations, applyOnTransformedLogs = false } = input
      // The front leaves out the members that a request does not have.
      const settings = {
        filterName,
        filterPattern,
        metricTransformations,
        applyOnTransformedLogs,
      } as MetricFilter['settings']
      return changeGroup(groups, logGroupName, call, (group, streams) => {
        if (filtersBut(group, filterName).length >= FILTERS_MAX)
          return refuse('LimitExceededException', `A log group has at most ${FILTERS_MAX} metric filters.`)
        const from = Object.fromEntries(streams.map(({ hsmId, records }) => [hsmId, records]))
        return E.right({ type: 'MetricFilterPut', arn: group.arn, settings, from })
      })
    },
  },
  DeleteMetricFilter: {
    asks: (input, { caller }) => asksAboutGroups(groups.log.state(), 'DeleteMetricFilter', caller.accountRegion, input),
    run: ({ logGroupName, filterName: name }, call) =>
      changeGroup(groups, logGroupName, call, ({ arn, filters = [] }) =>
        filters.some(({ settings }) => settings.filterName === name)
          ? E.right({ type: 'MetricFilterDeleted', arn, name })
          : refuse('ResourceNotFoundException', 'The specified metric filter does not exist.'),
      ),
  },
  DescribeMetricFilters: {
    asks: (input, { caller }) =>
      asksAboutGroups(groups.log.state(), 'DescribeMetricFilters', caller.accountRegion, input),
    run: async (input, call) => {
      const { logGroupName, filterNamePrefix = '', metricName, metricNamespace } = input
      const others = await ofClusters(groups, logGroupName ?? '', call)
      if (E.isLeft(others)) return others
      const [state, { accountRegion }] = [groups.log.state(), call.caller]
      if (logGroupName !== undefined && ownGroups(state, accountRegion, others.right).find(logGroupName) === undefined)
        return noSuchGroup
      const arn = groupArnOf(accountRegion, logGroupName ?? '')
      const found = state.groups
        .getRange(arn, logGroupName === undefined ? `${arn}\u{10ffff}` : arn, true)
        .flatMap(([, group]) => describeFilters(group))
        .filter(
          ({ filterName, metricTransformations: [made] }) =>
            filterName.startsWith(filterNamePrefix) &&
            made?.metricName === (metricName ?? made?.metricName) &&
            made?.metricNamespace === (metricNamespace ?? made?.metricNamespace),
        )
      const page = logsPage(
        'filters',
        smallListing(found, (each) => `${each.filterName}\0${each.logGroupName}`),
        input,
      )
      return E.isLeft(page) ? page : E.right({ metricFilters: page.right.items, nextToken: page.right.nextToken })
    },
  },
  TestMetricFilter: {
    run: ({ filterPattern, logEventMessages }) => {
      const isMatch = readFilterPattern(filterPattern)
      if (E.isLeft(isMatch)) return isMatch
      const matches = logEventMessages.flatMap((eventMessage, place) =>
        isMatch.right(eventMessage) ? [{ eventNumber: place + 1, eventMessage, extractedValues: {} }] : [],
      )
      return E.right({ matches })
    },
  },
})
