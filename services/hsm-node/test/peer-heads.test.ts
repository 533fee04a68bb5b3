import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import { quickEngine } from '@hsmlab/crypto/testing'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import type { Bus } from '@hsmlab/ports'
import { memoryLogger, seededRandom } from '@hsmlab/ports/memory'
import { decodeLogRequest, encodeLogRun, logAnswerStatement, type Member } from '@hsmlab/protocol'
import { peerHeads } from '../src/peers/peer-heads.ts'

const random = seededRandom('peer-heads')
const engine = quickEngine({ random })
const keys = engine.ed25519.generate()
const PEER: Member = {
  hsmId: 'hsm-bbbbbbbbbbb' as HsmId,
  availabilityZone: 'us-east-1b' as AvailabilityZone,
  eniIp: '10.0.2.10',
  lane: 2,
  identityKey: toBase64(keys.publicKey),
}

/** A fake peer that signs any log length that the test chooses, and a bus that reaches it. */
const lab = () => {
  const logger = memoryLogger()
  const heads = peerHeads({ engine, logger, random }, 'hsm-aaaaaaaaaaa' as HsmId)
  let older: Uint8Array | undefined
  const answerTo = (question: Uint8Array, length: number, fill: number): Uint8Array => {
    const { nonce = new Uint8Array(16) } = decodeLogRequest(question) ?? {}
    const hash = new Uint8Array(32).fill(fill)
    const signature = engine.ed25519.sign(keys.privateKey, logAnswerStatement(PEER.hsmId, nonce, length, hash))
    return encodeLogRun({ from: length, records: [], head: { length, hash, signature } })
  }
  const busTo = (answer: (question: Uint8Array) => Uint8Array) =>
    ({ request: async (_to: string, question: Uint8Array) => E.right(answer(question)) }) as unknown as Bus
  return {
    rollbackReports: () => logger.lines.filter(({ message }) => message.includes('another history')).length,
    signHead: (length: number, fill = 0) =>
      heads.ask(
        busTo((question) => (older = answerTo(question, length, fill))),
        PEER,
      ),
    replayHead: () =>
      heads.ask(
        busTo(() => older ?? new Uint8Array(0)),
        PEER,
      ),
  }
}

test("a peer's signed head is accepted when its log has grown", async (t) => {
  const { signHead, rollbackReports } = lab()
  t.is((await signHead(3))?.length, 3)
  t.is((await signHead(5, 1))?.length, 5)
  t.is(rollbackReports(), 0)
})

test('a peer that signs a shorter or different log than before is reported as rolled back', async (t) => {
  for (const [length, fill] of [
    [3, 0],
    [5, 1],
  ] as const) {
    const { signHead, rollbackReports } = lab()
    await signHead(5)
    await signHead(length, fill)
    t.is(rollbackReports(), 1)
  }
})

test('a replayed head of a peer is ignored, and is not reported as a rollback', async (t) => {
  const { signHead, replayHead, rollbackReports } = lab()
  await signHead(3)
  t.is(await replayHead(), undefined)
  t.is(rollbackReports(), 0)
})
