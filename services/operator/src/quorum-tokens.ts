import * as E from 'fp-ts/lib/Either.js'
import type { ControlMethods, HsmNodeHandle, ResultOf } from '@hsmlab/operator-api'
import { isRunning } from '@hsmlab/protocol'
import { callEach } from './call-each.ts'

type QuorumTokens = ResultOf<ControlMethods['quorumTokens']>

const tokensIn = async (node: HsmNodeHandle): Promise<Required<QuorumTokens>> => {
  const described = await node.describe()
  if (E.isLeft(described)) return { hsms: [], unreachable: [node.availabilityZone] }
  const { results, failures } = await callEach(described.right.hsms.filter(isRunning), async ({ hsmId }) => {
    const held = await node.quorumTokens({ hsmId })
    return E.isLeft(held) ? held : E.right({ hsmId, tokens: held.right.tokens })
  })
  return { hsms: results, unreachable: failures.map(({ target }) => target.hsmId) }
}

/** The quorum tokens of all running HSMs, and the zones and HSMs that could not be reached. */
export const quorumTokens = async (hsmNodes: ReadonlyArray<HsmNodeHandle>): Promise<QuorumTokens> => {
  const zones = await Promise.all(hsmNodes.map(tokensIn))
  const unreachable = zones.flatMap((zone) => zone.unreachable)
  return { hsms: zones.flatMap((zone) => zone.hsms), ...(unreachable.length > 0 && { unreachable }) }
}
