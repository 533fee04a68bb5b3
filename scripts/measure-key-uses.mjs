// Measures what the counting of key uses costs the client proxy: node scripts/measure-key-uses.mjs
// Build first (npm run build). The figures are processor time, to compare with that of a signature.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { levelLogStorage } from '@hsmlab/adapter-leveldb'
import { opensslEngine, systemClock } from '@hsmlab/adapter-node'
import { openKeyUses } from '@hsmlab/client-proxy/key-uses'
import { useBeginner } from '../packages/client/dist/src/application/count-uses.js'
import { beginUse } from '../packages/pkcs11-server/dist/src/connection/key-use.js'

const USES = 2_000_000
const WRITES = 200
const KEYS = 100
const FIRST_HANDLE = 2 ** 46

const directory = mkdtempSync(join(tmpdir(), 'hsmlab-measure-'))
const primitives = opensslEngine()
const env = { ...levelLogStorage(directory), create: true, primitives, clock: systemClock, logger: console }
const uses = await openKeyUses(env, new Uint8Array(32))

// As much of a session and its application as the counting reads.
const cluster = { env: { uses: uses.counter }, clusterId: 'cluster-aaaaaaaaaaa' }
const application = { cluster, identity: { username: 'user1' }, sessionKeys: new Map() }
const keys = new Map(Array.from({ length: KEYS }, (_, key) => [key, { handle: FIRST_HANDLE + key }]))
const token = {
  objects: { key: (object) => keys.get(object) },
  application: { beginUse: useBeginner(application, 'signer') },
}
const session = { token, uses: {}, isLaterPart: false }
const signed = { _tag: 'Right', right: new Uint8Array(64) }

const sign = (key) => {
  session.uses.sign = beginUse(session, 'sign', key)
  session.uses.sign(signed)
}

const microsEach = async (times, work) => {
  const before = process.cpuUsage()
  await work()
  const { user, system } = process.cpuUsage(before)
  return ((user + system) / times).toFixed(2)
}

const perUse = await microsEach(USES, () => {
  for (let use = 0; use < USES; use += 1) sign(use % KEYS)
})
const perWrite = await microsEach(WRITES, async () => {
  for (let write = 0; write < WRITES; write += 1) {
    sign(0)
    await uses.flush()
  }
})
console.log(`one use: ${perUse} µs; one write, every 2 s: ${perWrite} µs`)
await uses.close()
await primitives.close()
rmSync(directory, { recursive: true })
