import { DELETED_KEYS } from './deleted-keys.ts'
import { FAILED_WRITES } from './failed-writes.ts'
import { NO_CONTROLLER } from './no-controller.ts'
import { ONE_HSM_LEFT } from './one-hsm-left.ts'
import type { Regression } from './regression.ts'
import { REPLACED_HSMS } from './replaced-hsms.ts'
import { SLOW_RECOVERIES } from './slow-recoveries.ts'

export const REGRESSIONS: ReadonlyArray<Regression> = [
  ...DELETED_KEYS,
  ...ONE_HSM_LEFT,
  ...FAILED_WRITES,
  ...REPLACED_HSMS,
  ...SLOW_RECOVERIES,
  ...NO_CONTROLLER,
]
