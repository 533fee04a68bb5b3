import { DELETED_KEYS } from './deleted-keys.ts'
import type { Regression } from './regression.ts'
import { REPLACED_HSMS } from './replaced-hsms.ts'
import { SLOW_RECOVERIES } from './slow-recoveries.ts'

export const REGRESSIONS: ReadonlyArray<Regression> = [...DELETED_KEYS, ...REPLACED_HSMS, ...SLOW_RECOVERIES]
