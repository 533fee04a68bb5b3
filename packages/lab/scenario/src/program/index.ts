export { connectProgram } from './connect-program.ts'
export type { Program } from './program.ts'
export { attributes, mechanism, READ_WRITE, type Template } from './template.ts'
