import * as E from 'fp-ts/lib/Either.js'
import { levelFolders, readOnlyDisk } from '@hsmlab/adapter-leveldb'
import { instancePaths, readServiceKeys } from '@hsmlab/adapter-node/local'
import { AUDIT_LOG_IDENTITY, auditSinkFold, sinkPositions } from '@hsmlab/audit-sink'
import { fromBase64 } from '@hsmlab/base'
import { describeOpenFailure, inspectLog, type LogOwner, type SalvageEnv } from '@hsmlab/event-store'
import { type AsyncResult, AuditSinkKeys, type SinkPosition } from '@hsmlab/operator-api'
import { HASHES } from '../hashes.ts'
import { foreignKeysProblem } from './foreign-keys.ts'
import { keptElsewhere, servicesElsewhere } from './out-of-reach.ts'

/** Read-only access to the audit sink's log in a data folder. Fails if the log is on another host, or if its key is unreadable or foreign. */
export const storedSink = async (
  dataDirectory: string,
  mayBeOpen = false,
): AsyncResult<Readonly<{ log: SalvageEnv; owner: LogOwner }>> => {
  const paths = instancePaths(dataDirectory)
  if ((await servicesElsewhere(dataDirectory)).includes('audit-sink'))
    return E.left(keptElsewhere('audit-sink', 'the audit log'))
  const keys = await readServiceKeys(paths.auditSinkKeys, AuditSinkKeys)
  if (E.isLeft(keys)) return E.left({ code: 'MacKeyMissing', message: 'The MAC key of the audit log cannot be read.' })
  const foreign = mayBeOpen ? undefined : await foreignKeysProblem(dataDirectory)
  if (foreign !== undefined) return E.left(foreign)
  return E.right({
    log: { ...levelFolders.storageIn(paths.audit), disk: readOnlyDisk(paths.audit, undefined, mayBeOpen), ...HASHES },
    owner: { macKey: fromBase64(keys.right.logMacKey), identity: AUDIT_LOG_IDENTITY },
  })
}

/** Reads the sink's log from its newest snapshot on. Fails like `storedSink`, and if that part is damaged. */
export const storedPositions = async (
  dataDirectory: string,
  mayBeOpen = false,
): AsyncResult<ReadonlyArray<SinkPosition>> => {
  const sink = await storedSink(dataDirectory, mayBeOpen)
  if (E.isLeft(sink)) return sink
  const { replay, result } = auditSinkFold()
  const read = await inspectLog(sink.right.log, { ...sink.right.owner, replay })
  if (E.isLeft(read))
    return E.left({ code: read.left._tag, message: describeOpenFailure(read.left, AUDIT_LOG_IDENTITY) })
  const folded = result()
  return folded === undefined
    ? E.left({ code: 'FactUnreadable', message: 'A newer version of hsmlab has written the audit log.' })
    : E.right(sinkPositions(folded.state))
}
