import { join } from 'node:path'
import { findAboveIfAny } from '@hsmlab/adapter-node/local'

/** Says where this installation has its manual. */
export const manualText = (): string => {
  const page = findAboveIfAny(import.meta.url, 'docs/connect/typescript.md')
  return page === undefined
    ? "The manual is in the folder docs of hsmlab's repository."
    : `The manual starts at README.md in this folder:\n  ${join(page, '../..')}`
}
