import * as t from 'io-ts'
import { Base64Codec, struct } from '@hsmlab/event-sourcing'

const OneLog = t.strict({ log: t.string })

/** What an hsm-node has on its disk, also of HSMs that are switched off or removed. */
export const STORED_LOG_METHODS = {
  /** All records of an HSM's log, after a check against its MAC key and its head file. */
  storedLog: { params: OneLog, event: t.strict({ records: t.readonlyArray(Base64Codec) }), result: t.strict({}) },
  /** The key of a log's MACs. It opens nothing that is sealed. */
  logKey: { params: OneLog, result: t.strict({ macKey: Base64Codec }) },
} as const

const Holder = t.union([
  struct({ bucket: t.string, key: t.string }, { versionId: t.string, uploadId: t.string }),
  t.strict({ snapshotId: t.string, block: t.number }),
  struct({ volumeId: t.string }, { block: t.number }),
])

/** A file of an object or a block that is not sound. */
export const FileDefect = t.intersection([
  Holder,
  t.strict({ file: t.string, is: t.keyof({ missing: null, damaged: null, unreadable: null }) }),
])
export type FileDefect = t.TypeOf<typeof FileDefect>

export const FILE_METHODS = {
  /**
   * Reads every file that the log `s3` or `ebs` names. Events tell how many are `done`, and then the defects. `unchecked`: files of
   * which only the size is known to be right.
   */
  verifyFiles: {
    params: OneLog,
    event: t.strict({ done: t.number, total: t.number, flaws: t.readonlyArray(FileDefect) }),
    result: t.strict({ files: t.number, unchecked: t.number }),
  },
} as const

const Tool = t.keyof({ pkcs11: null, cli: null, jce: null, dyn: null, 'openssl-provider': null })

/**
 * What the settings of a client proxy's clients say. `waived`: where the key availability check is off. `unread`: why files cannot
 * be read. `mistakes`: the same, and unknown settings.
 */
export const ClientSettings = t.strict({
  waived: t.readonlyArray(t.strict({ tool: Tool, file: t.string, clusterId: t.union([t.string, t.undefined]) })),
  unread: t.readonlyArray(t.string),
  mistakes: t.readonlyArray(t.string),
})
export type ClientSettings = t.TypeOf<typeof ClientSettings>

export const CLIENT_SETTINGS_METHODS = { clientSettings: { params: t.strict({}), result: ClientSettings } } as const
