export { escaped, html, type Markup, multiline, NOTHING, withBreaks } from './markup.ts'
export { htmlPage } from './page.ts'
export { chart, type Frame, legend, line, linear, logarithmic, rows, stacks } from './plot.ts'
export { seconds } from './quantities.ts'
