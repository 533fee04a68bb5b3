import type { Environment } from '@hsmlab/adapter-node/local'

/** Colours text on a terminal, and leaves it unchanged elsewhere. */
export type Colour = Readonly<{
  good: (text: string) => string
  bad: (text: string) => string
  faint: (text: string) => string
  strong: (text: string) => string
}>

const plain = (text: string): string => text
const marked = (code: number) => (text: string) => `\u001b[${code}m${text}\u001b[0m`

const PLAIN: Colour = { good: plain, bad: plain, faint: plain, strong: plain }
const ANSI: Colour = { good: marked(32), bad: marked(31), faint: marked(2), strong: marked(1) }

/** Uses colours on a terminal, unless `NO_COLOR` is set (no-color.org). */
export const colourFor = (isTerminal: boolean, environment: Environment): Colour => {
  const noColor = environment['NO_COLOR']
  return isTerminal && (noColor === undefined || noColor === '') && environment['TERM'] !== 'dumb' ? ANSI : PLAIN
}
