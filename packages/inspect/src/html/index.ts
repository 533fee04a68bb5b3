export { escaped, html, type Markup, NOTHING } from './markup.ts'
export { STYLE } from './style.ts'
