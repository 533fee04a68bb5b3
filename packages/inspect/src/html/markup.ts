/** HTML or SVG that is already escaped. All other text is escaped when it is inserted. */
export type Markup = Readonly<{ markup: string }>
type Part = Markup | ReadonlyArray<Markup> | string | number

const ESCAPES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
}

export const escaped = (text: string): string => text.replaceAll(/[&<>"']/g, (letter) => ESCAPES[letter] ?? letter)

const isMarkup = (part: Part): part is Markup => typeof part === 'object' && 'markup' in part

const rendered = (part: Part): string => {
  if (typeof part === 'number') return String(Math.round(part * 100) / 100)
  if (typeof part === 'string') return escaped(part)
  return isMarkup(part) ? part.markup : part.map(({ markup }) => markup).join('')
}

/** A template for HTML or SVG. Inserted values are escaped, except markup. */
export const html = (strings: TemplateStringsArray, ...parts: ReadonlyArray<Part>): Markup => ({
  markup: strings.map((text, i) => (i === 0 ? text : rendered(parts[i - 1] ?? '') + text)).join(''),
})

export const NOTHING: Markup = { markup: '' }
