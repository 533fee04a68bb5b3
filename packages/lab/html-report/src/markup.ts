import { visible } from '@hsmlab/base'

/** HTML or SVG that is already escaped. All other text is escaped when it is inserted. */
export type Markup = Readonly<{ markup: string }>
type Interpolation = Markup | ReadonlyArray<Markup> | string | number

const ESCAPES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
}

/** Escapes HTML's special characters, and makes control and direction characters visible. */
export const escaped = (text: string): string =>
  visible(text).replaceAll(/[&<>"']/g, (letter) => ESCAPES[letter] ?? letter)

const isMarkup = (part: Interpolation): part is Markup => typeof part === 'object' && 'markup' in part

const rendered = (part: Interpolation): string => {
  if (typeof part === 'number') return String(Math.round(part * 100) / 100)
  if (typeof part === 'string') return escaped(part)
  return isMarkup(part) ? part.markup : part.map(({ markup }) => markup).join('')
}

/** A template for HTML or SVG. Inserted values are escaped, except markup. */
export const html = (strings: TemplateStringsArray, ...parts: ReadonlyArray<Interpolation>): Markup => ({
  markup: strings.map((text, i) => (i === 0 ? text : rendered(parts[i - 1] ?? '') + text)).join(''),
})

/** Text whose line feeds are kept, for `pre`. */
export const multiline = (text: string): Markup => ({ markup: text.split(/\r?\n/).map(escaped).join('\n') })

/** A message of hsmlab that may have several lines, outside `pre`. */
export const withBreaks = (text: string): Markup => ({ markup: text.split(/\r?\n/).map(escaped).join('<br />') })

export const NOTHING: Markup = { markup: '' }
