import { dependantsOf, kmsKeysIn, type Logs, momentAtMachineTime } from '@hsmlab/audit/replay'

/** `objects` is the number of a bucket's object versions and uploads under the key. `isDefault`: it is the bucket's default key. */
export type EncryptedResource = Readonly<{ kind: string; name: string; objects: number; isDefault: boolean }>

/** The dependants of each KMS key by its ARN, with objects counted by bucket. `regionMicros` defaults to now. */
export const encryptedIn = async (
  logs: Logs,
  regionMicros: number | undefined,
): Promise<ReadonlyMap<string, ReadonlyArray<EncryptedResource>>> => {
  const end = regionMicros === undefined ? undefined : momentAtMachineTime([], regionMicros)
  const byKey = new Map<string, Map<string, EncryptedResource>>()
  const { state } = await kmsKeysIn(logs, end)
  for (const each of (await dependantsOf(logs, state, () => true, end)).dependants) {
    const isInBucket = each.kind === 'object' || each.kind === 'upload'
    const isBucket = each.kind === 'bucket'
    const [kind, name] = isInBucket || isBucket ? ['bucket', each.name.split('/')[2] ?? ''] : [each.kind, each.name]
    const known = byKey.get(each.keyArn) ?? new Map<string, EncryptedResource>()
    const { objects = 0, isDefault = false } = known.get(`${kind} ${name}`) ?? {}
    const entry = { kind, name, objects: objects + (isInBucket ? 1 : 0), isDefault: isDefault || isBucket }
    byKey.set(each.keyArn, known.set(`${kind} ${name}`, entry))
  }
  return new Map([...byKey].map(([arn, known]) => [arn, [...known.values()]]))
}
