import * as E from 'fp-ts/lib/Either.js'
import { parseJson } from '@hsmlab/base'
import { FaultState } from '@hsmlab/operator-api'

/** Reads the faults that are active at startup from `HSMLAB_FAULTS`, so that a partitioned zone is isolated from its first message on. */
export const initialFaults = (environment: Readonly<Record<string, string | undefined>>): FaultState => {
  const decoded = FaultState.decode(parseJson(environment['HSMLAB_FAULTS']))
  // Only the operator sets the variable. A service that is started by hand has no initial faults.
  return E.isRight(decoded) ? decoded.right : { faults: [], hsms: [] }
}
