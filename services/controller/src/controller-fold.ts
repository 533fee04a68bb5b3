import {
  type ControlEvent,
  type ControlPlane,
  decodeControlFact,
  emptyControlPlane,
  encodeControlFact,
  evolveControl,
} from '@hsmlab/domain/cluster'
import type { StateFold } from '@hsmlab/event-store'

/** The name of the controller's log, and the title of its owner in messages. */
export const CONTROLLER_LOG = { name: 'controller', title: 'The controller' } as const

export const VAULT_DAMAGED = 'The store of its backups is damaged.'

/** The fold of the controller's log, shared by the live controller and `hsmlab replay`. */
export const controllerFold: StateFold<ControlPlane, ControlEvent> = {
  empty: () => emptyControlPlane,
  evolve: evolveControl,
  facts: { encode: encodeControlFact, decode: decodeControlFact },
  snapshots: { version: 3, stringify: JSON.stringify, revive: (json) => json as ControlPlane },
}
