import * as E from 'fp-ts/lib/Either.js'
import type { Disk } from '@hsmlab/aws-ec2'
import type { Outcome } from '@hsmlab/aws-front'
import type { Base64 } from '@hsmlab/base'
import type { VolumeDisks } from '@hsmlab/operator-api'

const resultOf = <A, B>(outcome: Outcome<A>, view: (output: A) => B) =>
  E.isLeft(outcome) ? E.left({ code: outcome.left.code, message: outcome.left.message }) : E.right(view(outcome.right))

/** Node's native base64 encoder is ten times faster for whole blocks. */
const encoded = (bytes: Uint8Array): Base64 =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('base64') as Base64

/** The disks of EC2 instances, for `hsmlab volume`. */
export const volumeDisks = (openDisk: () => Promise<Outcome<Disk>>): VolumeDisks => {
  const onDisk = async <A>(use: (disk: Disk) => Outcome<A> | Promise<Outcome<A>>): Promise<Outcome<A>> => {
    const disk = await openDisk()
    return E.isLeft(disk) ? disk : use(disk.right)
  }
  return {
    volumeSize: async ({ volumeId }) => resultOf(await onDisk((disk) => disk.size(volumeId)), (bytes) => ({ bytes })),
    readVolume: async ({ volumeId, offset, length }) =>
      resultOf(await onDisk((disk) => disk.read(volumeId, offset, length)), (bytes) => ({ bytes: encoded(bytes) })),
    writeVolume: async ({ volumeId, offset, bytes }) => {
      const decoded = new Uint8Array(Buffer.from(bytes, 'base64'))
      return resultOf(await onDisk((disk) => disk.write(volumeId, offset, decoded)), () => ({}))
    },
  }
}
