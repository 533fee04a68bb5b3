import * as t from 'io-ts'
import { Base64Codec } from '@hsmlab/base'

const Place = t.strict({ volumeId: t.string, offset: t.number })

/** Reads and writes an instance's disk in an EBS volume. Each call stays within one 512 KiB block, so that it fits in a line. */
export const VOLUME_METHODS = {
  volumeSize: { params: t.strict({ volumeId: t.string }), result: t.strict({ bytes: t.number }) },
  readVolume: {
    params: t.intersection([Place, t.strict({ length: t.number })]),
    result: t.strict({ bytes: Base64Codec }),
  },
  /** Responds once the bytes are on disk. */
  writeVolume: { params: t.intersection([Place, t.strict({ bytes: Base64Codec })]), result: t.strict({}) },
} as const
export type VolumeMethods = typeof VOLUME_METHODS
