import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult, ClusterSuccession, ControlMethods, LocalHandlers, ServiceApis } from '@hsmlab/operator-api'
import { callEach } from './call-each.ts'

export type RestoreDeps = Pick<ServiceApis, 'proxies'> &
  Readonly<{
    /** Updates the files that name the ready-made cluster. Missing if there is no data folder. */
    followReadyMade?: (succession: ClusterSuccession) => AsyncResult<void>
  }>

const LOCKED = E.left({
  code: 'RestoreRunning',
  message: 'Another restore is running on this instance. Try again when it has ended.',
})

/** The operator's share of `hsmlab backup restore`. Without the lock, a restore would take another's clone for a leftover. */
export const restoreHandlers = ({
  proxies,
  followReadyMade,
}: RestoreDeps): Pick<LocalHandlers<ControlMethods>, 'lockRestore' | 'followCluster'> => {
  let isLocked = false
  return {
    lockRestore: async (_params, { onGone }) => {
      if (isLocked) return LOCKED
      isLocked = true
      onGone(() => (isLocked = false))
      return E.right({})
    },
    followCluster: async (succession) => {
      const { results, failures } = await callEach(proxies, (proxy) => proxy.followCluster(succession))
      if (failures[0] !== undefined) return E.left(failures[0].error)
      const followed = (await followReadyMade?.(succession)) ?? E.right(undefined)
      return E.isLeft(followed) ? followed : E.right({ tools: [...new Set(results.flatMap(({ tools }) => tools))] })
    },
  }
}
