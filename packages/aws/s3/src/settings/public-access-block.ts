import type { PublicAccessBlockConfiguration } from '../model.ts'
import type { Bucket } from '../state/state.ts'

type Block = Readonly<Record<keyof PublicAccessBlockConfiguration, boolean>>

/** Omitted members default to `usual`. */
export const wholeBlock = (given: PublicAccessBlockConfiguration, usual: boolean): Block => ({
  BlockPublicAcls: given.BlockPublicAcls ?? usual,
  IgnorePublicAcls: given.IgnorePublicAcls ?? usual,
  BlockPublicPolicy: given.BlockPublicPolicy ?? usual,
  RestrictPublicBuckets: given.RestrictPublicBuckets ?? usual,
})

/**
 * Returns `null` if the configuration was deleted. New buckets block all public access ("Blocking public access to your Amazon S3
 * storage").
 */
export const blockSetIn = ({ settings }: Bucket): PublicAccessBlockConfiguration | null =>
  settings.publicAccessBlock === undefined ? wholeBlock({}, true) : settings.publicAccessBlock

export const publicAccessBlockOf = (bucket: Bucket): Block => wholeBlock(blockSetIn(bucket) ?? {}, false)
