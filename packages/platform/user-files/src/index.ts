export { oddCharacterIn, withPlainYamlSpaces } from './odd-characters.ts'
export { pemBlocks, pemKind, pemText } from './pem.ts'
export { type FileProblem, problemText } from './problem.ts'
export { readText } from './read-text.ts'
