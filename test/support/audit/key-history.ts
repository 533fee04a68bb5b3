import type { KeyHistory } from '@hsmlab/audit'
import type { Home, Arguments } from '../instance.ts'

/** `hsmlab audit key NAME --json`. */
export const historyOf = (home: Home, ...args: Arguments): Promise<KeyHistory> =>
  home.asked<KeyHistory>('audit', 'key', ...args)

/** Summarizes the user and the operation of each line. Metadata reads are omitted. */
export const actsIn = ({ lines }: KeyHistory): ReadonlyArray<string> =>
  lines.filter(({ kind }) => kind !== 'read').map(({ by, what }) => `${by} ${what}`)
