import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { ed25519 } from '@noble/curves/ed25519.js'
import type { ExecutionContext } from 'ava'
import { levelFolders, levelStorage } from '@hsmlab/adapter-leveldb'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import {
  type AuditHead,
  auditHeadStatement,
  auditOf,
  chainAuditRecord,
  type ChainedAuditRecord,
  decodeHsmFact,
  emptyAuditHead,
  firstAuditCursor,
} from '@hsmlab/domain/hsm'
import { emptyLog, encodeRecord, macUnder, writeLog } from '@hsmlab/event-store'
import type { ResetRecord } from '@hsmlab/operator-api'
import type { SignedAuditHead } from '@hsmlab/protocol'
import { HASHES } from '../../src/hashes.ts'
import { serviceMacKey } from '../../src/logs/service-mac-key.ts'
import { CLUSTER, FIRST } from './memory-logs.ts'
import { right } from './results.ts'
import { payloadsOf, type Script, step } from './script.ts'

const SECRET = new Uint8Array(32).fill(1)

export const ONE_RESET: ResetRecord = {
  resets: { count: 1, fromMicros: 1, toMicros: 2 },
  findings: [],
  uses: {},
  signedSizes: {},
}

export const temporaryFolder = (t: ExecutionContext): string => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-audit-'))
  t.teardown(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

/** Writes text or JSON, and returns the file's path. */
export const put = (folder: string, name: string, content: string | object): string => {
  const path = join(folder, name)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content))
  return path
}

export const signed = (head: AuditHead): SignedAuditHead => ({
  head,
  identityKey: toBase64(ed25519.getPublicKey(SECRET)),
  signature: toBase64(ed25519.sign(utf8Bytes(auditHeadStatement(head)), SECRET)),
})

/** The audit records of the first HSM. */
export const auditChainOf = (script: Script) => {
  const records: ChainedAuditRecord[] = []
  let [cursor, head] = [firstAuditCursor, emptyAuditHead(FIRST)]
  for (const payload of payloadsOf(script).get(FIRST) ?? []) {
    const audited = auditOf(cursor, right(decodeHsmFact(payload)))
    cursor = audited.cursor
    for (const record of audited.records) {
      const next = chainAuditRecord(head, record)
      records.push(next.chained)
      head = next.head
    }
  }
  return { records, head }
}

/** The records of the first HSM's log, and the position of an audit sink that has taken them all. */
export const hsmChainOf = (script: Script) => {
  let head = emptyLog(HASHES, FIRST)
  const records = (payloadsOf(script).get(FIRST) ?? []).map((payload) => {
    const next = encodeRecord(HASHES, macUnder(HASHES, SECRET), head, payload)
    head = next.head
    return next.record
  })
  return { records, position: { hsmId: FIRST, length: head.revision, hash: toBase64(head.hash) } }
}

/** The data folder of a stopped instance that has run the script. Its audit sink has the records `audit`. */
export const dataFolder = async (
  t: ExecutionContext,
  script: Script,
  audit = auditChainOf(script).records,
): Promise<string> => {
  const [root, key] = [temporaryFolder(t), toBase64(SECRET)]
  const pair = { privateKey: key, publicKey: key }
  const keys = {
    logMacKey: key,
    rootKey: key,
    controllerSigningKey: key,
    signingKey: pair,
    channelKey: pair,
    doorKey: pair,
  }
  const { length: to, hash } = hsmChainOf(script).position
  const taken = { clusterId: CLUSTER, hsmId: FIRST, from: 0, to, hash, rebootCounter: 0, audit }
  const logs = payloadsOf([...script, step('audit-sink', 'LogTaken', taken)])
  for (const service of ['controller', 'region', 'client-proxy', 'audit-sink'])
    put(root, `keys/${service}.json`, { ...keys, racks: [], logs: [...logs.keys()] })
  await Promise.all(
    [...logs].map(async ([identity, payloads]) => {
      const home = identity.startsWith('hsm-') ? levelStorage(join(root, 'hsm/us-east-1a')).home(identity) : undefined
      const { disk } = home ?? levelFolders.storageIn(join(root, identity === 'audit-sink' ? 'audit' : identity))
      right(
        await writeLog(
          { disk, ...HASHES },
          { identity, macKey: (await serviceMacKey(root, identity)) ?? SECRET },
          payloads,
        ),
      )
      if (home !== undefined) right(await home.deviceKey.write(Uint8Array.of(...SECRET, ...SECRET)))
    }),
  )
  return root
}
