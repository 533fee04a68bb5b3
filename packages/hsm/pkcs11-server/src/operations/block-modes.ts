import type { Algorithm } from '@hsmlab/crypto'
import { CKM } from '@hsmlab/pkcs11'

/** A block cipher mode for multi-part messages. `unpadded` is the mechanism for every chunk except the last. */
export type BlockMode = Readonly<{ blockBytes: number; isPadded: boolean; isCounter: boolean; unpadded: number }>

const mode = (blockBytes: number, unpadded: number): BlockMode => ({
  blockBytes,
  isPadded: false,
  isCounter: false,
  unpadded,
})

const MODES: Readonly<Partial<Record<Algorithm, BlockMode>>> = {
  'aes-ecb': mode(16, CKM.CKM_AES_ECB),
  'aes-cbc': mode(16, CKM.CKM_AES_CBC),
  'aes-cbc-pad': { ...mode(16, CKM.CKM_AES_CBC), isPadded: true },
  'aes-ctr': { ...mode(16, CKM.CKM_AES_CTR), isCounter: true },
  'des3-ecb': mode(8, CKM.CKM_DES3_ECB),
  'des3-cbc': mode(8, CKM.CKM_DES3_CBC),
  'des3-cbc-pad': { ...mode(8, CKM.CKM_DES3_CBC), isPadded: true },
}

/** Returns `undefined` if the mechanism needs the whole message at once. */
export const blockMode = (algorithm: Algorithm): BlockMode | undefined => MODES[algorithm]
