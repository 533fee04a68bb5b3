import { isObject } from '@hsmlab/base'

/** A number that CBOR tags as a timestamp. */
export class EpochTime {
  readonly seconds: number
  constructor(seconds: number) {
    this.seconds = seconds
  }
}

export type WireMap = { readonly [name: string]: WireValue | undefined }

/** A decoded request before it is checked against the model: the values of JSON, and the bytes and timestamps of CBOR. */
export type WireValue = null | boolean | number | string | Uint8Array | EpochTime | ReadonlyArray<WireValue> | WireMap

export const isWireMap = (value: WireValue): value is WireMap =>
  isObject(value) && !(value instanceof Uint8Array) && !(value instanceof EpochTime)
