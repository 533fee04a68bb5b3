import { pemBlocks as allBlocks, pemText } from '@hsmlab/user-files'

/** The DER of every block with this label, in order. */
export const pemBlocks = (text: string, label: string): ReadonlyArray<Buffer> =>
  allBlocks(text).flatMap((block) => (block.label === label ? [Buffer.from(block.base64, 'base64')] : []))

export const toPem = (der: Uint8Array, label: string): string =>
  pemText({ label, base64: Buffer.from(der).toString('base64') })
