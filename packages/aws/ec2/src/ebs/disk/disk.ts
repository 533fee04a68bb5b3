import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { awsCommand } from '@hsmlab/base'
import { BLOCK_BYTES, BLOCKS_PER_GIB } from '../blocks/block-files.ts'
import { change, decided, type Ebs } from '../ebs.ts'
import { filesFailed, incorrectState, invalid } from '../refusals.ts'
import type { Block } from '../state/events.ts'
import type { EbsState, Volume } from '../state/state.ts'
import { missingVolume } from '../volumes/find-volume.ts'

/** Block access to an attached volume, for a program that stands in for the instance. Failures are EC2 errors. */
export interface Disk {
  /** The size of the volume in bytes. */
  readonly size: (volumeId: string) => Outcome<number>
  /** Reads `length` bytes from `offset`. The range must be within one block. */
  readonly read: (volumeId: string, offset: number, length: number) => Promise<Outcome<Uint8Array>>
  /** Resolves when the bytes are durable. The range must be within one block. */
  readonly write: (volumeId: string, offset: number, bytes: Uint8Array) => Promise<Outcome<void>>
}

type OpenVolume = Readonly<{ volume: Volume; dataKey: Uint8Array }>
const bytesIn = ({ size }: Volume): number => size * BLOCKS_PER_GIB * BLOCK_BYTES

/** Finds a running instance to which the volume is attached. */
const attachmentIn = (ebs: Ebs, { volumes, instances }: EbsState, volumeId: string) => {
  const volume = volumes.get(volumeId)
  if (volume === undefined) return missingVolume(ebs, volumeId)
  const [first] = volume.attachments
  if (first === undefined) {
    return incorrectState(
      `Volume '${volumeId}' is not attached to an instance. Attach it first: ${awsCommand(`ec2 attach-volume --volume-id ${volumeId} --instance-id i-... --device /dev/sdf`)}`,
    )
  }
  const running = volume.attachments.find(({ instanceId }) => instances.get(instanceId)?.state === 'running')
  return running === undefined
    ? incorrectState(`The instance '${first.instanceId}' is stopped: its disks cannot be used.`)
    : E.right({ volume, attachment: running })
}

export const diskOf = (ebs: Ebs): Disk => {
  /** Writes to a volume are serialized, because two writes may change parts of the same block. */
  const writing = new Map<string, Promise<unknown>>()

  const open = async (volumeId: string): Promise<Outcome<OpenVolume>> => {
    const found = attachmentIn(ebs, ebs.log.state(), volumeId)
    if (E.isLeft(found)) return found
    const { volume, attachment } = found.right
    if (volume.seal === undefined) return E.right({ volume, dataKey: ebs.ownKey })
    const dataKey = await ebs.hosts.find(volumeId, attachment.hostKey ?? '')
    return E.isLeft(dataKey) ? filesFailed(dataKey.left) : E.right({ volume, dataKey: dataKey.right })
  }
  const check = (volume: Volume, offset: number, length: number): Outcome<void> =>
    offset < 0 || offset + length > bytesIn(volume)
      ? invalid(`Volume '${volume.volumeId}' ends after ${bytesIn(volume)} bytes.`)
      : E.right(undefined)
  const readBlock = async ({ volume, dataKey }: OpenVolume, index: number): Promise<Outcome<Uint8Array>> => {
    const block = volume.blocks.get(index)
    if (block === undefined) return E.right(new Uint8Array(BLOCK_BYTES))
    const bytes = await ebs.blocks.read(dataKey, { index, ...block })
    return E.isLeft(bytes) ? filesFailed(bytes.left) : bytes
  }

  const write = async (volumeId: string, offset: number, bytes: Uint8Array): Promise<Outcome<void>> => {
    const opened = await open(volumeId)
    if (E.isLeft(opened)) return opened
    const checked = check(opened.right.volume, offset, bytes.length)
    if (E.isLeft(checked)) return checked
    const index = Math.floor(offset / BLOCK_BYTES)
    let whole = bytes
    if (bytes.length < BLOCK_BYTES) {
      const before = await readBlock(opened.right, index)
      if (E.isLeft(before)) return before
      whole = before.right.slice()
      whole.set(bytes, offset - index * BLOCK_BYTES)
    }
    const stored = await ebs.blocks.store(opened.right.dataKey, index, whole)
    if (E.isLeft(stored)) return filesFailed(stored.left)
    return record(volumeId, stored.right)
  }
  const record = async (volumeId: string, block: Block): Promise<Outcome<void>> => {
    let replaced: string | undefined
    const done = await change(ebs, (state) => {
      const still = attachmentIn(ebs, state, volumeId)
      if (E.isLeft(still)) return still
      replaced = still.right.volume.blocks.get(block.index)?.file
      return decided([{ type: 'BlocksWritten', id: volumeId, blocks: [block] }], undefined)
    })
    const left = E.isRight(done) ? replaced : block.file
    if (left !== undefined) await ebs.sweep([left])
    return done
  }

  return {
    size: (volumeId) => {
      const found = attachmentIn(ebs, ebs.log.state(), volumeId)
      return E.isLeft(found) ? found : E.right(bytesIn(found.right.volume))
    },
    read: async (volumeId, offset, length) => {
      const opened = await open(volumeId)
      if (E.isLeft(opened)) return opened
      const checked = check(opened.right.volume, offset, length)
      if (E.isLeft(checked)) return checked
      const index = Math.floor(offset / BLOCK_BYTES)
      const bytes = await readBlock(opened.right, index)
      const start = offset - index * BLOCK_BYTES
      return E.isLeft(bytes) ? bytes : E.right(bytes.right.subarray(start, start + length))
    },
    write: (volumeId, offset, bytes) => {
      const before = writing.get(volumeId) ?? Promise.resolve()
      const next = before.then(() => write(volumeId, offset, bytes))
      const ended = next
        .catch(() => undefined)
        .finally(() => {
          if (writing.get(volumeId) === ended) writing.delete(volumeId)
        })
      writing.set(volumeId, ended)
      return next
    },
  }
}
