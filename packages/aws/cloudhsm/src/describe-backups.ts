import * as E from 'fp-ts/lib/Either.js'
import { numberKey, smallListing } from '@hsmlab/aws-kit'
import type { ClusterBackup } from '@hsmlab/domain/cluster'
import { describeBackup } from './describe-backup.ts'
import { matchesFilters, readFilters } from './filters.ts'
import type { OperationHandler } from './outcome.ts'
import { cloudHsmPage } from './page.ts'

/** API Reference: DescribeBackups, `Filters`. */
const KEYS = ['backupIds', 'sourceBackupIds', 'clusterIds', 'states', 'neverExpires'] as const
const PAGE_SIZE_DEFAULT = 50

const valuesOf = (backup: ClusterBackup) => ({
  backupIds: backup.backupId,
  sourceBackupIds: backup.copy?.sourceBackup,
  clusterIds: backup.copy === undefined ? backup.clusterId : undefined,
  states: backup.state,
  neverExpires: String(backup.neverExpires),
})

const sortKeyOf = ({ takenAt, backupId }: ClusterBackup): string => `${numberKey(takenAt)} ${backupId}`

export const describeBackups: OperationHandler<'DescribeBackups'> = async (controller, accountRegion, input) => {
  const filters = readFilters(input.Filters, KEYS)
  if (E.isLeft(filters)) return filters
  const backups = controller.backups(accountRegion, input.Shared === true ? 'shared' : 'own')
  const chosen = backups.filter((backup) => matchesFilters(filters.right, valuesOf(backup)))
  const listing = smallListing(chosen, sortKeyOf, input.SortAscending !== true)
  const page = cloudHsmPage('backups', listing, input, PAGE_SIZE_DEFAULT)
  if (E.isLeft(page)) return page
  const { items, nextToken } = page.right
  return E.right({ Backups: items.map(describeBackup), NextToken: nextToken })
}
