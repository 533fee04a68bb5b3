export { escaped, html, type Markup, multiline, NOTHING } from './markup.ts'
export { htmlPage } from './page.ts'
