import * as E from 'fp-ts/lib/Either.js'
import { settled } from '../fleet.ts'
import { askAboutInstance, instancesIn, oneOrAll } from '../resources/find.ts'
import { recordsPage } from '../resources/page.ts'
import type { Instance } from '../state/state.ts'
import { applyFilters, type Filters } from './filters.ts'
import { describeInstance } from './instance-description.ts'
import type { Rds, Row } from './rows.ts'

const FILTERS: Filters<Instance> = new Map([
  ['db-cluster-id', () => []],
  ['db-instance-id', ({ identifier, arn }: Instance) => [identifier, arn]],
  ['dbi-resource-id', ({ resourceId }: Instance) => [resourceId]],
  ['domain', () => []],
  ['engine', () => ['postgres']],
])

export const describeInstances = (rds: Rds): Row<'DescribeDBInstances'> => ({
  asks: ({ DBInstanceIdentifier: name }, call) => [askAboutInstance(rds, 'DescribeDBInstances', call, name)],
  run: (input, { caller }) => {
    const named = oneOrAll(
      instancesIn(rds, caller.accountRegion),
      input.DBInstanceIdentifier,
      rds.rules.refusals.noSuchInstance,
    )
    if (E.isLeft(named)) return settled(rds, named)
    const paged = E.flatMap(applyFilters(named.right, FILTERS, input.Filters), (found) => recordsPage(found, input))
    if (E.isLeft(paged)) return paged
    const { page, Marker } = paged.right
    return settled(rds, E.right({ DBInstances: page.map((instance) => describeInstance(rds, instance)), Marker }))
  },
})
