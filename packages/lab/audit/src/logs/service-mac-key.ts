import * as E from 'fp-ts/lib/Either.js'
import { opensslPrimitives } from '@hsmlab/adapter-node'
import { instancePaths, readServiceKeys } from '@hsmlab/adapter-node/local'
import { logMacKey } from '@hsmlab/aws-kit'
import { fromBase64 } from '@hsmlab/base'
import { usesMacKey } from '@hsmlab/client-proxy/key-uses'
import { ClientProxyKeys, ControllerKeys, type LogName, OPERATOR_LOG, RegionKeys } from '@hsmlab/operator-api'
import { operatorMacKey } from '@hsmlab/operator/journal'
import { REGION_LOGS } from '@hsmlab/region/services'
import { isUsesLog } from './log-identity.ts'

/** Reads the MAC key for a log of the controller, the operator, the region or a client proxy from `keys/`. `undefined` if it is unreadable. */
export const serviceMacKey = async (dataDirectory: string, log: LogName): Promise<Uint8Array | undefined> => {
  const paths = instancePaths(dataDirectory)
  if (log === 'controller' || log === OPERATOR_LOG) {
    const keys = await readServiceKeys(paths.controllerKeys, ControllerKeys)
    if (E.isLeft(keys)) return undefined
    return log === OPERATOR_LOG ? operatorMacKey(opensslPrimitives(), keys.right) : fromBase64(keys.right.logMacKey)
  }
  if (isUsesLog(log)) {
    const keys = await readServiceKeys(paths.keyFile('client-proxy'), ClientProxyKeys)
    return E.isLeft(keys) ? undefined : usesMacKey(opensslPrimitives(), keys.right)
  }
  if (!REGION_LOGS.includes(log)) return undefined
  const keys = await readServiceKeys(paths.keyFile('region'), RegionKeys)
  return E.isLeft(keys) ? undefined : logMacKey(opensslPrimitives(), fromBase64(keys.right.rootKey), log)
}
