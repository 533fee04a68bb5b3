export { type Checkpoint, checkpointText, type NotedCheckpoint, parseCheckpoint } from './checkpoint.ts'
export { leafHash, type MerkleTree, merkleTree } from './merkle-tree.ts'
export { consistencyProofText, inclusionProofText, isProof, type ParsedProof, parseProof } from './proof-text.ts'
export {
  isSignedBy,
  type NoteKey,
  noteText,
  parseNote,
  readVerifierKey,
  type Sign,
  signNote,
  verifierKey,
  type VerifyEd25519,
} from './signed-note.ts'
export { bundlePaths, entriesOf, ENTRY_SIZE_MAX, entryBundler, hashTilesSince, type LogFile } from './tiles.ts'
export { isConsistent, isIncluded } from './verify-proof.ts'
