import type { KeyClass } from '@hsmlab/domain/hsm'

export const CLASSES: Readonly<Record<KeyClass, string>> = {
  CKO_SECRET_KEY: 'secret-key',
  CKO_PUBLIC_KEY: 'public-key',
  CKO_PRIVATE_KEY: 'private-key',
}
