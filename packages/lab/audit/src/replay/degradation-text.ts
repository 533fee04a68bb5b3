import { SILENT } from '@hsmlab/controller'
import { OUT_OF_CONTROLLERS_REACH } from '@hsmlab/operator-api'

/** The controller's reason for a degraded HSM. The controller blames an HSM that it cannot reach, although it may be cut off itself. */
export const degradationText = (reason: string): string => (reason === SILENT ? OUT_OF_CONTROLLERS_REACH : reason)
