import { canonicalText, sortedEntries } from '@hsmlab/aws-kit'
import type { KmsState } from './state.ts'

/** The state as text. Two states are equal if and only if their texts are. */
export const canonicalKms = ({
  keys,
  aliases,
  grants,
  stores,
  aheadMicros,
  sparedMicros,
  roleSerialMin,
}: KmsState): string =>
  canonicalText({
    keys: sortedEntries(keys),
    aliases: sortedEntries(aliases),
    grants: sortedEntries(grants).map(([arn, each]) => [arn, each.toArray()]),
    stores: sortedEntries(stores),
    aheadMicros,
    ...(sparedMicros !== undefined && { sparedMicros }),
    ...(roleSerialMin !== undefined && { roleSerialMin }),
  })
