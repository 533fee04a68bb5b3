export { base64 } from './attributes.ts'
export { entriesOfOneHandle, keyEntries, plainRecord, sampleLineage } from './entries.ts'
export { commandId, hsmId, keyHandle, stamp, username } from './names.ts'
