import * as E from 'fp-ts/lib/Either.js'
import { HsmIdCodec } from '@hsmlab/domain'
import type { Hsm, HsmNode } from '@hsmlab/hsm-node'
import type { LogName } from '@hsmlab/protocol/local'
import type { HsmNodeHandle } from './parts.ts'
import { readStore } from './read-store.ts'

const switchedOff = (log: LogName) => E.left({ code: 'SwitchedOff', message: `${log} is not running here.` })

/** What an hsm-node of this process tells of its HSMs, and their power. `running` is undefined while it has no power itself. */
export const hsmNodeView = (
  running: () => HsmNode | undefined,
): Omit<HsmNodeHandle, 'availabilityZone' | 'stored' | 'setFaults' | 'harmHsm' | 'crash' | 'restart'> => {
  const hsmOf = (log: LogName): Hsm | undefined => (HsmIdCodec.is(log) ? running()?.hsm(log) : undefined)
  return {
    describe: async () => running()?.describe() ?? [],
    keyHandles: async (hsmId) => running()?.hsm(hsmId)?.keyHandles() ?? [],
    quorumTokens: async (hsmId) => running()?.hsm(hsmId)?.quorumTokens() ?? [],
    loginState: async (hsmId, login) => running()?.hsm(hsmId)?.loginState(login),
    crashHsm: async (hsmId) => {
      const hsmNode = running()
      if (hsmNode?.hsmIds().includes(hsmId) !== true) return false
      await hsmNode.crashHsm(hsmId)
      return true
    },
    restartHsm: async (hsmId) => {
      const hsmNode = running()
      if (hsmNode?.hsmIds().includes(hsmId) !== true) return false
      await hsmNode.restartHsm(hsmId)
      return true
    },
    logs: async () =>
      (running()?.hsmIds() ?? []).flatMap((hsmId) => {
        const hsm = running()?.hsm(hsmId)
        if (hsm === undefined) return []
        return [{ log: hsmId, clusterId: hsm.clusterId, length: hsm.store.durableHead().revision }]
      }),
    readLog: async (log, from, to, visit) => {
      const hsm = hsmOf(log)
      return hsm === undefined ? switchedOff(log) : readStore(hsm.store, from, to, visit)
    },
    liveState: async (log) => {
      const hsm = hsmOf(log)
      if (hsm === undefined) return switchedOff(log)
      const live = await hsm.canonicalState()
      // The log has stopped after a failed write.
      if (E.isLeft(live)) return switchedOff(log)
      const { revision, state } = live.right
      return E.right({ length: revision, state })
    },
  }
}
