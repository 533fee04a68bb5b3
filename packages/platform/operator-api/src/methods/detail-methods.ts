import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { EmptySearch } from '../calls/empty-searches.ts'

/** Queries for details that only the HSMs' logs have. */
export const DETAIL_METHODS = {
  /**
   * The content of every backup that was ever taken or copied. Each key and user is in one group, with the indexes of the backups that
   * contain it. The content of a backup without `isRead` is unknown. `omitted` counts the keys and users that did not fit.
   */
  backupContents: {
    params: t.strict({}),
    result: t.strict({
      backups: t.readonlyArray(struct({ backupId: t.string, isRead: t.boolean }, { keys: t.number, users: t.number })),
      groups: t.readonlyArray(
        t.strict({
          backups: t.readonlyArray(t.number),
          keys: t.readonlyArray(
            t.strict({ key: t.string, label: t.string, id: t.string, otherNames: t.readonlyArray(t.string) }),
          ),
          users: t.readonlyArray(t.string),
        }),
      ),
      omitted: t.number,
    }),
  },
  /** The cause of each search, as in `hsmlab why`, in the same order. */
  searchCauses: {
    params: t.strict({ searches: t.readonlyArray(EmptySearch) }),
    result: t.strict({ causes: t.readonlyArray(t.strict({ sought: t.string, cause: t.string, cure: t.string })) }),
  },
} as const
