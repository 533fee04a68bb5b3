import type { CryptoEngine } from '@hsmlab/crypto'

export type { CryptoEngine } from '@hsmlab/crypto'

export type HasCryptoEngine = Readonly<{ engine: CryptoEngine }>
