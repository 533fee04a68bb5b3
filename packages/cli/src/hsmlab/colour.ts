import type { Environment } from '@hsmlab/adapter-node/local'

/** Colours text on a terminal, and leaves it unchanged elsewhere. */
export type Colour = Readonly<{
  good: (text: string) => string
  bad: (text: string) => string
  faint: (text: string) => string
  strong: (text: string) => string
}>

/** A light command may load a second copy of this module with the main bundle, so the copies share the value. */
const shared = globalThis as { hsmlabIntroducer?: string }

/** Stands for `ESC [` until the text is written. It is random, so that a label cannot imitate hsmlab's own terminal codes. */
const INTRODUCER = (shared.hsmlabIntroducer ??= `<code${Math.random().toString(36).slice(2)}>`)

/** A terminal code that `writeText` lets through. `code` is the part after `ESC [`. */
export const ownCode = (code: string): string => INTRODUCER + code

const VERBATIM = ownCode('v')

/** Marks a user's text, such as a label, so that `writeText` does not take a command in it for a hint. */
export const verbatim = (text: string): string => text.replaceAll('hsmlab ', `hsmlab${VERBATIM} `)

/** A code of one small letter is a mark for hsmlab itself, and is not written. */
const MARK = new RegExp(`${INTRODUCER}[a-z]`, 'g')
const CODE = new RegExp(`${INTRODUCER}\\d*[A-Za-z]`, 'g')

export const withRealCodes = (text: string): string => text.replaceAll(MARK, '').replaceAll(INTRODUCER, '\u001b[')

export const withoutCodes = (text: string): string => text.replaceAll(CODE, '')

const plain = (text: string): string => text
const marked = (code: number) => (text: string) => `${ownCode(`${code}m`)}${text}${ownCode('0m')}`

const PLAIN: Colour = { good: plain, bad: plain, faint: plain, strong: plain }
const ANSI: Colour = { good: marked(32), bad: marked(31), faint: marked(2), strong: marked(1) }

/** Uses colours on a terminal, unless `NO_COLOR` is set (no-color.org). */
export const colourFor = (isTerminal: boolean, environment: Environment): Colour => {
  const noColor = environment['NO_COLOR']
  return isTerminal && (noColor === undefined || noColor === '') && environment['TERM'] !== 'dumb' ? ANSI : PLAIN
}
