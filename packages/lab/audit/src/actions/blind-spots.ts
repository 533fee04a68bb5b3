import { timeText } from '../format.ts'

/** CloudTrail calls these data events, and records none by default. */
export const OBJECT_CALLS =
  'Calls on S3 objects, snapshot blocks and CloudWatch metrics are on record only while a trail logs data events. The calls to KMS that they cause are always on record.'

/** The note for a data folder whose log of key uses began without requests. `sinceMicros` is on the Region's clock. */
export const requestsBlindSpot = (sinceMicros: number | null): string =>
  `Reads of an HSM key in the clear, and refused changes in HSMs, are not on record ${sinceMicros === null ? 'in this data folder' : `before ${timeText(sinceMicros)} (UTC)`}.`
