import { dependantsOf, type Logs, momentAtMachineTime } from '@hsmlab/inspect/replay'

/** `objects` is the number of a bucket's object versions and uploads that are encrypted under the key. */
export type Encrypted = Readonly<{ kind: string; name: string; objects: number }>

/** Buckets, volumes, databases, snapshots and trails, by the ARN of their KMS key. `regionMicros` defaults to now. */
export const encryptedIn = async (
  logs: Logs,
  regionMicros: number | undefined,
): Promise<ReadonlyMap<string, ReadonlyArray<Encrypted>>> => {
  const end = regionMicros === undefined ? undefined : momentAtMachineTime([], regionMicros)
  const byKey = new Map<string, Map<string, Encrypted>>()
  for (const each of (await dependantsOf(logs, () => true, end)).dependants) {
    const isInBucket = each.kind === 'object' || each.kind === 'upload'
    const [kind, name] = isInBucket ? ['bucket', each.name.split('/')[2] ?? ''] : [each.kind, each.name]
    const known = byKey.get(each.keyArn) ?? new Map<string, Encrypted>()
    const objects = (known.get(`${kind} ${name}`)?.objects ?? 0) + (isInBucket ? 1 : 0)
    byKey.set(each.keyArn, known.set(`${kind} ${name}`, { kind, name, objects }))
  }
  return new Map([...byKey].map(([arn, known]) => [arn, [...known.values()]]))
}
