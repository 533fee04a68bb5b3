import type { PlantedBug } from './mutant.ts'

/** Bugs that give access back, or never take it away: shares, exports, users and passwords. */
export const ACCESS_BUGS: ReadonlyArray<PlantedBug> = [
  {
    title: 'a merge in which a share wins over its revocation',
    promise: 'P1',
    first: 1,
    mutant: {
      name: 'share-wins',
      module: 'domain/src/sync/merge-record.ts',
      search: 'shareRegister(theirs, username))',
      replacement: 'shareRegister(theirs, username), true)',
    },
  },
  {
    title: 'an HSM that treats a revoked share as a share',
    promise: 'P1',
    mutant: {
      name: 'ignore-the-revocation',
      module: 'domain/src/key/access.ts',
      search: ' && key.shares[user.username]?.shared === true',
      replacement: '',
    },
  },
  {
    title: 'an HSM that lets a user delete and export a key that is only shared',
    promise: 'P7',
    mutant: {
      name: 'friend-is-owner',
      module: 'domain/src/key/access.ts',
      search: 'if (forOwners === undefined) return',
      replacement: 'if (true) return',
    },
  },
  {
    title: 'a merge that makes a key extractable again',
    promise: 'P1',
    mutant: {
      name: 'extractable-again',
      module: 'domain/src/sync/merge-record.ts',
      search: '      FINAL[name],\n',
      replacement: '',
    },
  },
  {
    title: 'an HSM that wraps an unextractable key',
    promise: 'P1',
    mutant: {
      name: 'wrap-the-unextractable',
      module: 'domain/src/key/wrap-rules.ts',
      search: 'if (extraction !== undefined) return extraction',
      replacement: '',
    },
  },
  {
    title: 'a new HSM that is restored from a stale backup',
    promise: 'P1',
    first: 3,
    mutant: {
      name: 'restore-a-stale-backup',
      module: 'controller/src/plan.ts',
      search: 'newest !== undefined && newest.number > hsm.backupsBefore',
      replacement: 'newest !== undefined',
    },
  },
  {
    title: 'an HSM that keeps a deleted user',
    promise: 'P1',
    mutant: {
      name: 'keep-a-deleted-user',
      module: 'domain/src/hsm/state.ts',
      search: '  users.delete(username)\n',
      replacement: '',
    },
  },
  {
    title: 'a login that accepts an old password from an HSM that missed the change',
    promise: 'P1',
    mutant: {
      name: 'accept-an-old-password',
      module: 'domain/src/hsm/latest-account.ts',
      search: 'Math.max(...refusing) > Math.max(...accepting)',
      replacement: 'false',
    },
  },
  {
    title: 'a client that gives no warning when a change of a user misses an HSM',
    promise: 'P1',
    mutant: {
      name: 'hide-a-missed-hsm',
      module: 'client/src/application/combine-results.ts',
      search: 'application?.warn(message)',
      replacement: '',
    },
  },
]
