import * as E from 'fp-ts/lib/Either.js'
import { type Operation, type Service, service } from '@hsmlab/aws-front'
import type { AuditReader } from '@hsmlab/operator-api'
import { type Clock, LENIENT, type Strictness } from '@hsmlab/ports'
import { asksAboutGroups } from './asks.ts'
import { deliveryAt } from './delivery.ts'
import { type ClusterGroups, ownGroups } from './log-group.ts'
import { MODEL, type Operations } from './model.ts'
import * as operations from './operations.ts'
import { type GroupsState, noGroups } from './state.ts'

export type LogsEnv = Readonly<{
  /** Reads the HSMs' audit records. */
  audit: AuditReader
  clusterGroups: ClusterGroups
  clock: Pick<Clock, 'wallMicros'>
  strictness?: Strictness | undefined
  /** The groups that users created. Defaults to none. */
  madeGroups?: (() => GroupsState | undefined) | undefined
}>

const QUERY_RESULTS = { resourceIdentifier: 'query results of Logs Insights' }
const SYSTEM_FIELDS = 'the system fields of centralized logs'

export const LOGS_OPTIONS = {
  invalid: 'InvalidParameterException',
  offers:
    'It has log groups and metric filters. Only HSMs write events, and FilterLogEvents searches them. It has no Logs Insights queries, streams of your own, subscriptions or resource policies.',
  unsupported: {
    code: 'InvalidParameterException',
    members: {
      AssociateKmsKey: QUERY_RESULTS,
      DisassociateKmsKey: QUERY_RESULTS,
      FilterLogEvents: { 'startFromHead=false': 'searches that return the newest events first' },
      PutMetricFilter: { fieldSelectionCriteria: SYSTEM_FIELDS, emitSystemFieldDimensions: SYSTEM_FIELDS },
    },
  },
}

/** The operations of Amazon CloudWatch Logs that read groups and events. They work while the log of the groups is damaged. */
export const logs = ({ audit, clusterGroups, madeGroups, clock, strictness = LENIENT }: LogsEnv): Service => {
  const row = <Name extends 'DescribeLogGroups' | 'DescribeLogStreams' | 'GetLogEvents' | 'FilterLogEvents'>(
    name: Name,
    run: operations.OperationHandler<Name>,
  ): Operation<Operations[Name]['input'], Operations[Name]['output']> => ({
    asks: (input, { caller }) => asksAboutGroups(madeGroups?.(), name, caller.accountRegion, input),
    run: async (input, { caller }) => {
      const ofClusters = await clusterGroups(caller.accountRegion)
      if (E.isLeft(ofClusters)) return ofClusters
      return run(
        audit,
        ownGroups(madeGroups?.() ?? noGroups(), caller.accountRegion, ofClusters.right),
        input,
        deliveryAt(clock.wallMicros(), audit, strictness),
      )
    },
  })
  return service<Operations>(
    MODEL,
    {
      DescribeLogGroups: row('DescribeLogGroups', operations.describeLogGroups),
      DescribeLogStreams: row('DescribeLogStreams', operations.describeLogStreams),
      GetLogEvents: row('GetLogEvents', operations.getLogEvents),
      FilterLogEvents: row('FilterLogEvents', operations.filterLogEvents),
    },
    LOGS_OPTIONS,
  )
}
