import * as E from 'fp-ts/lib/Either.js'
import type { Call, Outcome } from '@hsmlab/aws-front'
import { creationAsks } from '@hsmlab/aws-kit'
import { parseArn } from '@hsmlab/policy'
import type { Owner } from '../keys/file-keys.ts'
import { newId } from '../lifecycle/new-id.ts'
import { type CopyKeys, copySnapshot } from '../lifecycle/snapshots.ts'
import { checkIdentifier, invalidCombination, SNAPSHOT_NAME_MAX } from '../refusals.ts'
import { askAboutSnapshot, findCompleteSnapshot, snapshotArn } from '../resources/find.ts'
import { readTags } from '../resources/tags.ts'
import type { Snapshot } from '../state/state.ts'
import type { Rds, Row } from './rows.ts'
import { describeSnapshot } from './snapshot-description.ts'

/** A copy under the same KMS key shares the data key of its source. Under a different key, its files are re-encrypted. */
const keysFor = async (
  { keys }: Rds,
  { seal, region }: Snapshot,
  copy: Owner,
  keyId: string | undefined,
  call: Call,
): Promise<Outcome<CopyKeys>> => {
  if (keyId === undefined) {
    return seal === undefined || region === copy.region
      ? E.right({ seal })
      : invalidCombination(
          `The copy of an encrypted snapshot in another Region needs KmsKeyId, with a key of ${copy.region}.`,
        )
  }
  const from = seal === undefined ? E.right(undefined) : await keys.openFor(seal, call)
  if (E.isLeft(from)) return from
  const created = await keys.make(keyId, copy, call)
  if (E.isLeft(created)) return created
  await keys.release(created.right.seal, copy)
  return E.right({ seal: created.right.seal, from: from.right, to: created.right.fileKey })
}

/** An ARN may name a snapshot of the caller's account in another Region. */
export const copyDbSnapshot = (rds: Rds): Row<'CopyDBSnapshot'> => ({
  asks: ({ SourceDBSnapshotIdentifier: source, TargetDBSnapshotIdentifier: target, Tags }, call) => [
    askAboutSnapshot(rds, 'CopyDBSnapshot', call, source),
    ...creationAsks(askAboutSnapshot(rds, 'CopyDBSnapshot', call, target), 'rds:AddTagsToResource', Tags),
  ],
  hides: ['PreSignedUrl'],
  run: async (input, call) => {
    const place = call.caller.accountRegion
    const { SourceDBSnapshotIdentifier: sourceName, TargetDBSnapshotIdentifier: name } = input
    const { region } = parseArn(sourceName) ?? place
    const found = findCompleteSnapshot(rds, { ...place, region }, sourceName)
    if (E.isLeft(found)) return found
    const source = found.right
    const validated = checkIdentifier('TargetDBSnapshotIdentifier', name, SNAPSHOT_NAME_MAX)
    if (E.isLeft(validated)) return validated
    const tags = readTags(rds, input.Tags, input.CopyTags === true ? source.tags : [])
    if (E.isLeft(tags)) return tags
    // The context of a new data key names the copy, not the instance.
    const owner = { ...place, arn: snapshotArn(rds, place, name, source.instance), resourceId: newId(rds, 'db-') }
    const keys = await keysFor(rds, source, owner, input.KmsKeyId, call)
    if (E.isLeft(keys)) return keys
    const copy = await copySnapshot(rds, source, place, { name, tags: tags.right }, keys.right)
    return E.isLeft(copy) ? copy : E.right({ DBSnapshot: describeSnapshot(copy.right) })
  },
})
