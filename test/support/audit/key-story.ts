import type { KeyStory } from '@hsmlab/inspect'
import type { Home, Words } from '../product.ts'

/** `hsmlab audit key NAME --json`. */
export const storyOf = (home: Home, ...args: Words): Promise<KeyStory> => home.asked<KeyStory>('audit', 'key', ...args)

/** Who did what, a text for each line. Descriptions and copies between HSMs are left out. */
export const actsIn = ({ lines }: KeyStory): ReadonlyArray<string> =>
  lines.filter(({ kind, what }) => kind !== 'read' && what !== 'replicated').map(({ by, what }) => `${by} ${what}`)
