import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Outcome, refuse } from '@hsmlab/aws-front'
import type * as aws from '../../model.ts'
import type { Ebs, In } from '../ebs.ts'
import { type Image, standInFor } from '../images/catalog.ts'
import { invalid } from '../refusals.ts'
import { checkDevice } from '../volumes/find-volume.ts'
import { planVolume } from '../volumes/make-volume.ts'

/** The volumes that are created with an instance, starting with the root volume. */
export type Disks = Readonly<{
  rootDevice: string
  volumes: ReadonlyArray<readonly [device: string, aws.EbsBlockDevice]>
}>

/** The root device of many images, Ubuntu's and Windows' among them. */
const OTHER_ROOT = '/dev/sda1'

/**
 * The image's root volume, merged with the request's block device mappings. `known` is `undefined` for an image that is not in the catalog.
 */
export const disksOf = (ebs: Ebs, input: In<'RunInstances'>, known: Image | undefined, call: Call): Outcome<Disks> => {
  const { BlockDeviceMappings: mappings = [] } = input
  const devices = mappings.map(({ DeviceName: name = '' }) => name)
  const wrong = devices.map(checkDevice).find(E.isLeft)
  if (wrong !== undefined) return wrong
  const twice = devices.find((name, i) => devices.indexOf(name) !== i)
  if (twice !== undefined) return invalid(`Invalid block device mapping: ${twice} is named twice.`)

  const image = known ?? standInFor('')
  const isOtherRoot = known === undefined && devices.includes(OTHER_ROOT) && !devices.includes(image.rootDevice)
  const rootDevice = isOtherRoot ? OTHER_ROOT : image.rootDevice
  const asked = mappings.find(({ DeviceName }) => DeviceName === rootDevice)?.Ebs ?? {}
  const VolumeSize = asked.VolumeSize ?? (asked.SnapshotId === undefined ? image.size : undefined)
  if (known !== undefined && (VolumeSize ?? Infinity) < known.size) {
    return refuse(
      'InvalidBlockDeviceMapping',
      `Volume of size ${VolumeSize}GB is smaller than the image's, expect size >= ${known.size}GB`,
    )
  }
  const volumes: Disks['volumes'] = [
    [rootDevice, { ...asked, VolumeSize, VolumeType: asked.VolumeType ?? image.volumeType }],
    ...mappings.flatMap(({ DeviceName: device = '', Ebs: wanted }) =>
      wanted === undefined || device === rootDevice ? [] : [[device, wanted] as const],
    ),
  ]
  const impossible = volumes.map(([, one]) => planVolume(ebs, { ...one, Size: one.VolumeSize }, call)).find(E.isLeft)
  return impossible ?? E.right({ rootDevice, volumes })
}
