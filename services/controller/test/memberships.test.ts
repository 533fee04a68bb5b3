import test from 'ava'
import { fromBase64, parseJsonBytes, utf8Bytes } from '@hsmlab/base'
import { subject } from '@hsmlab/ports'
import { ClusterMemberships, subjects, trustAnchorStatement } from '@hsmlab/protocol'
import { activeCluster, createCluster, right, type VirtualLab, virtualLab } from './lab.ts'

const ask = async (lab: VirtualLab, request: object): Promise<ClusterMemberships> => {
  const answer = await lab.bus.request(subject(subjects.memberships), utf8Bytes(JSON.stringify(request)), 60_000)
  return right(ClusterMemberships.decode(parseJsonBytes(right(answer))))
}

test('a client gets the signed trust anchors of the initialized clusters that it does not know yet', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  await createCluster(lab)
  const { trustAnchors = [], memberships, ...rest } = await ask(lab, { trustAnchorsBut: [] })
  t.deepEqual(rest, { position: lab.controller().state().position })
  t.deepEqual(memberships, [lab.controller().membership(clusterId)])
  const { publicKey } = lab.identity.signingKey
  t.deepEqual(
    trustAnchors.map(({ signature }) =>
      lab.env.engine.ed25519.verify(publicKey, trustAnchorStatement(clusterId, 'ca'), fromBase64(signature)),
    ),
    [true],
  )
  t.is((await ask(lab, { trustAnchorsBut: [clusterId] })).trustAnchors, undefined)
  await lab.close()
})

test('a request that names the current position is answered only after the next change', async (t) => {
  const lab = await virtualLab()
  const { position: heldAt } = lab.controller().state()
  const held = ask(lab, { trustAnchorsBut: [], heldAt })
  await lab.clock.advance(100)
  await createCluster(lab)
  t.true((await held).position! > heldAt)
  await lab.close()
})
