export { engineContract } from './engine.ts'
export { wycheproofContract, type WycheproofShare } from './wycheproof/contract.ts'
export type { WycheproofFile } from './wycheproof/file.ts'
export { WYCHEPROOF_FILES } from './wycheproof/files.ts'
