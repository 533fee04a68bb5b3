import { Hash } from '@smithy/hash-node'

/** The hash class for `@smithy/signature-v4`. */
export class Sha256 extends Hash {
  constructor(secret?: ConstructorParameters<typeof Hash>[1]) {
    super('sha256', secret)
  }
}
