import { join } from 'node:path'
import { readOnlyDisk } from '@hsmlab/adapter-leveldb'
import { KEY_USES_LOG } from '@hsmlab/client-proxy/key-uses'
import { fitsKey } from '@hsmlab/event-store'
import { OPERATOR_LOG, type Problem } from '@hsmlab/operator-api'
import { REGION_LOGS } from '@hsmlab/region/services'
import { HASHES } from '../hashes.ts'
import { serviceMacKey } from './service-mac-key.ts'

/** One log that does not fit may be damaged, or come from another instance. */
const MISFITS_MIN = 2

/**
 * Finds a folder `keys` that fits none of the logs beside it. Each log would then look damaged, and a repair would keep none of its
 * records. A valid folder costs the read of one head file.
 */
export const foreignKeysProblem = async (dataDirectory: string): Promise<Problem | undefined> => {
  let misfits = 0
  for (const identity of ['controller', OPERATOR_LOG, KEY_USES_LOG, ...REGION_LOGS]) {
    const [macKey, folder] = [await serviceMacKey(dataDirectory, identity), join(dataDirectory, identity)]
    const fits = macKey && (await fitsKey({ disk: readOnlyDisk(folder), ...HASHES }, { identity, macKey }))
    if (fits === true) return undefined
    if (fits === false) misfits += 1
  }
  const message = 'The folder "keys" fits no log, so it may be that of another instance. Put the original keys back.'
  return misfits < MISFITS_MIN ? undefined : { code: 'KeysForeign', message }
}
