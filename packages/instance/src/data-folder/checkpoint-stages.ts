import { existsSync } from 'node:fs'
import { join } from 'node:path'

/** The paths of `reset/checkpoint-folder.ts`. Every command looks for an unfinished reset, so this file imports nothing of hsmlab. */

/** The state to which a test instance can be reset. */
export const CHECKPOINT_FOLDER = 'reset-checkpoint'

type Stage = `saved-${number}` | 'draft' | 'clearing' | 'filling' | 'old' | 'record' | 'copy'

export const pathOf = (root: string, stage: Stage): string => join(root, CHECKPOINT_FOLDER, stage)

/** True while a reset replaces the files, and after it was killed at that stage. */
export const isResetUnfinished = (root: string): boolean =>
  existsSync(pathOf(root, 'clearing')) || existsSync(pathOf(root, 'filling'))
