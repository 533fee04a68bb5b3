import * as E from 'fp-ts/lib/Either.js'
import type { Call, Outcome } from '@hsmlab/aws-front'
import { decodeToken, encodeToken, type Listing, type Page, pageOf } from '@hsmlab/aws-kit'
import { DAY_MICROS, toBase64 } from '@hsmlab/base'
import { askAbout } from '../asks.ts'
import { BLOCK_BYTES } from '../blocks/block-files.ts'
import { type Ebs, settled } from '../ebs.ts'
import { fileError } from '../refusals.ts'
import type { Blocks, Snapshot } from '../state/state.ts'
import { findIn, openKeyOf } from './find-open.ts'
import { invalid, passedOn } from './refusals.ts'
import { type DirectRows, ofEbs } from './rows.ts'

/** "If you don't specify a value", AWS returns at most 10,000 blocks. */
const PAGE_MAX = 10_000

type PageRequest = Readonly<{
  NextToken?: string | undefined
  MaxResults?: number | undefined
  StartingBlockIndex?: number | undefined
}>
/** Block tokens are valid for seven days ("ListSnapshotBlocks", EBS direct APIs). */
const TOKEN_MICROS = 7 * DAY_MICROS

/** One page of the block indexes that `from` yields in order. `list` names the list, so that tokens of other lists are refused. */
const blockPage = (
  from: (first: number) => Iterable<number>,
  list: string,
  { NextToken: token, MaxResults = PAGE_MAX, StartingBlockIndex = 0 }: PageRequest,
): Outcome<Page<number>> => {
  const listing: Listing<number> = function* (after) {
    for (const index of from(after === undefined ? StartingBlockIndex : Number(after) + 1)) yield [String(index), index]
  }
  const page = pageOf(listing, { list, token, size: Math.min(MaxResults, PAGE_MAX) })
  return page === undefined ? invalid('INVALID_PAGE_TOKEN', 'The page token is not of this list.') : E.right(page)
}

function* changedBlocks(one: Blocks, other: Blocks, first: number): Generator<number> {
  const next = (index: number): number =>
    Math.min(one.nextHigherKey(index) ?? Infinity, other.nextHigherKey(index) ?? Infinity)
  for (let index = next(first - 1); index < Infinity; index = next(index)) {
    if (one.get(index)?.file !== other.get(index)?.file) yield index
  }
}

/** Snapshots of one volume, or of one chain of parents, can be compared. */
const isRelated = (one: Snapshot, other: Snapshot): boolean => one.line === other.line

export const readRows = (ebs: Ebs): DirectRows<'ListSnapshotBlocks' | 'ListChangedBlocks' | 'GetSnapshotBlock'> => {
  const find = (call: Call, id: string): Outcome<Snapshot> => findIn(ebs, ebs.log.state(), call, id, 'completed')
  const expiry = (): number => ebs.now() + TOKEN_MICROS
  const blockToken = ({ snapshotId, blocks }: Snapshot, index: number, until: number): string | undefined =>
    blocks.has(index) ? encodeToken(`block ${snapshotId} ${index} ${until}`) : undefined

  return {
    ListSnapshotBlocks: {
      asks: ({ SnapshotId: id }, call) => [ofEbs(askAbout(ebs, call, 'ListSnapshotBlocks', id))],
      run: (input, call) => {
        const found = find(call, input.SnapshotId)
        if (E.isLeft(found)) return found
        const snapshot = found.right
        const page = blockPage((index) => snapshot.blocks.keys(index), snapshot.snapshotId, input)
        if (E.isLeft(page)) return page
        const until = expiry()
        return settled(
          ebs,
          E.right({
            Blocks: page.right.items.map((index) => ({
              BlockIndex: index,
              BlockToken: blockToken(snapshot, index, until),
            })),
            ExpiryTime: until,
            VolumeSize: snapshot.size,
            BlockSize: BLOCK_BYTES,
            NextToken: page.right.nextToken,
          }),
        )
      },
    },
    ListChangedBlocks: {
      asks: ({ FirstSnapshotId: first, SecondSnapshotId: second }, call) =>
        [second, ...(first === undefined ? [] : [first])].map((id) =>
          ofEbs(askAbout(ebs, call, 'ListChangedBlocks', id)),
        ),
      run: (input, call) => {
        const { FirstSnapshotId: firstId, SecondSnapshotId: secondId } = input
        if (firstId === undefined) {
          return invalid('INVALID_PARAMETER_VALUE', 'FirstSnapshotId must be specified with SecondSnapshotId.')
        }
        const [first, second] = [find(call, firstId), find(call, secondId)]
        if (E.isLeft(first)) return first
        if (E.isLeft(second)) return second
        const [before, after] = [first.right, second.right]
        if (!isRelated(before, after)) {
          return invalid('UNRELATED_SNAPSHOTS', `The snapshots '${firstId}' and '${secondId}' are not of one volume.`)
        }
        const page = blockPage(
          (index) => changedBlocks(before.blocks, after.blocks, index),
          `${firstId}:${secondId}`,
          input,
        )
        if (E.isLeft(page)) return page
        const until = expiry()
        return settled(
          ebs,
          E.right({
            ChangedBlocks: page.right.items.map((index) => ({
              BlockIndex: index,
              FirstBlockToken: blockToken(before, index, until),
              SecondBlockToken: blockToken(after, index, until),
            })),
            ExpiryTime: until,
            VolumeSize: after.size,
            BlockSize: BLOCK_BYTES,
            NextToken: page.right.nextToken,
          }),
        )
      },
    },
    GetSnapshotBlock: {
      hides: ['BlockData'],
      asks: ({ SnapshotId: id }, call) => [ofEbs(askAbout(ebs, call, 'GetSnapshotBlock', id))],
      run: async ({ SnapshotId: id, BlockIndex: index, BlockToken: token }, call) => {
        const found = find(call, id)
        if (E.isLeft(found)) return found
        const [kind, of, at, until = '0'] = decodeToken(token)?.split(' ') ?? []
        const block = found.right.blocks.get(index)
        const isMeant = kind === 'block' && of === id && at === String(index) && Number(until) >= ebs.now()
        if (!isMeant || block === undefined) {
          return invalid(
            'INVALID_BLOCK_TOKEN',
            'The block token is not of this block, or has expired: list the blocks again.',
          )
        }
        const dataKey = await openKeyOf(ebs, found.right, call)
        if (E.isLeft(dataKey)) return dataKey
        const bytes = await ebs.blocks.read(dataKey.right, { index, ...block })
        if (E.isLeft(bytes)) return E.left(passedOn(fileError(bytes.left)))
        return E.right({
          DataLength: BLOCK_BYTES,
          BlockData: bytes.right as never,
          Checksum: toBase64(ebs.env.engine.sha256(bytes.right)),
          ChecksumAlgorithm: 'SHA256',
        })
      },
    },
  }
}
