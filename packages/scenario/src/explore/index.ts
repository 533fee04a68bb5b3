export { explore } from './explore.ts'
export { reportText } from './text.ts'
