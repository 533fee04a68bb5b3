import * as E from 'fp-ts/lib/Either.js'
import { service, type ServiceModel } from '@hsmlab/aws-front'
import { type HasCallService, type Opening, type RunningService, type ServiceEnv, serviceOn } from '@hsmlab/aws-kit'
import { LENIENT } from '@hsmlab/ports'
import { type Groups, groupRows } from './group-rows.ts'
import { metricFilterRows } from './metric-filter-rows.ts'
import { MODEL, type Operations } from './model.ts'
import { LOGS_OPTIONS } from './service.ts'

export type LogGroupsEnv = ServiceEnv & HasCallService & Pick<Groups, 'clusterGroups' | 'updateFilterCounts'>

export const models: ReadonlyArray<ServiceModel> = [MODEL]

export const open = async (
  { callService, clusterGroups, updateFilterCounts, strictness = LENIENT }: LogGroupsEnv,
  log: Groups['log'],
): Opening<RunningService> => {
  const groups: Groups = { log, callService, clusterGroups, updateFilterCounts, strictness }
  return E.right({
    services: [
      serviceOn(groups, (caused) =>
        service<Operations>(MODEL, { ...groupRows(caused), ...metricFilterRows(caused) }, LOGS_OPTIONS),
      ),
    ],
  })
}
