import { refuse } from '@hsmlab/aws-front'
import { matches } from '@hsmlab/policy'
import type * as aws from '../../model.ts'
import { selectPage, pageResponse } from '../../network/described.ts'
import type { FilterValues } from '../../network/filters.ts'
import type { Rows } from '../ebs.ts'
import { type Image, imagesIn, isImageId, standInFor } from './catalog.ts'

/** AWS gives this alias to its own images, and to those of verified providers. */
const ALIAS = 'amazon'

const nameOf = ({ name, release }: Image): string => name.replace('%', release)
const descriptionOf = ({ description, release }: Image): string => description.replace('%', release)
const platformOf = ({ isWindows }: Image): string => (isWindows === true ? 'Windows' : 'Linux/UNIX')
const creationDateOf = ({ rank }: Image): string => `2025-09-08T12:${String(59 - rank).padStart(2, '0')}:00.000Z`

/** The image with the release that a filter pins, such as `debian-12-amd64-20240717-*`. It keeps the id of its image family. */
const pinnedBy = (patterns: ReadonlyArray<string>, image: Image): Image => {
  const [start = ''] = image.name.split('%')
  const releases = patterns.flatMap((pattern) => {
    const [digits] = (pattern.startsWith(start) && /^\d+([.-]\d+)*/.exec(pattern.slice(start.length))) || []
    if (digits === undefined) return []
    const parts = digits.split('.').length
    const rest = image.release.split('.').slice(parts)
    return [[digits, ...rest].join('.'), digits, `${digits}${image.release.slice(digits.length)}`]
  })
  const candidates = [image, ...releases.map((release) => ({ ...image, release }))]
  return candidates.find((one) => patterns.some((pattern) => matches(pattern, nameOf(one)))) ?? image
}

const imageView = (image: Image): aws.Image => ({
  ImageId: image.imageId,
  Name: nameOf(image),
  Description: descriptionOf(image),
  OwnerId: image.owner,
  ImageOwnerAlias: ALIAS,
  ImageLocation: `${ALIAS}/${nameOf(image)}`,
  CreationDate: creationDateOf(image),
  Architecture: image.architecture,
  // The model has `Windows`, but EC2 returns the value in lower case.
  Platform: image.isWindows === true ? ('windows' as never) : undefined,
  PlatformDetails: platformOf(image),
  UsageOperation: image.isWindows === true ? 'RunInstances:0002' : 'RunInstances',
  ImdsSupport: image.needsTokens === true ? 'v2.0' : undefined,
  RootDeviceName: image.rootDevice,
  RootDeviceType: 'ebs',
  BlockDeviceMappings: [
    {
      DeviceName: image.rootDevice,
      Ebs: { DeleteOnTermination: true, Encrypted: false, VolumeSize: image.size, VolumeType: image.volumeType },
    },
  ],
  State: 'available',
  Public: true,
  ImageType: 'machine',
  Hypervisor: 'xen',
  VirtualizationType: 'hvm',
  EnaSupport: true,
  SriovNetSupport: 'simple',
  ProductCodes: [],
  Tags: [],
})

/** "DescribeImages", Amazon EC2 API Reference. */
const FILTERS: FilterValues<Image> = {
  architecture: ({ architecture }) => architecture,
  'block-device-mapping.delete-on-termination': () => 'true',
  'block-device-mapping.device-name': ({ rootDevice }) => rootDevice,
  'block-device-mapping.encrypted': () => 'false',
  'block-device-mapping.snapshot-id': () => [],
  'block-device-mapping.volume-size': ({ size }) => String(size),
  'block-device-mapping.volume-type': ({ volumeType }) => volumeType,
  'creation-date': creationDateOf,
  description: descriptionOf,
  'ena-support': () => 'true',
  hypervisor: () => 'xen',
  'image-id': ({ imageId }) => imageId,
  'image-type': () => 'machine',
  'is-public': () => 'true',
  'manifest-location': (image) => `${ALIAS}/${nameOf(image)}`,
  name: nameOf,
  'owner-alias': () => ALIAS,
  'owner-id': ({ owner }) => owner,
  platform: ({ isWindows }) => (isWindows === true ? 'windows' : []),
  'platform-details': platformOf,
  'product-code': () => [],
  'product-code.type': () => [],
  'root-device-name': ({ rootDevice }) => rootDevice,
  'root-device-type': () => 'ebs',
  'sriov-net-support': () => 'simple',
  state: () => 'available',
  'virtualization-type': () => 'hvm',
}

export const imageRows: Rows<'DescribeImages'> = {
  DescribeImages: {
    run: (input, { caller }) => {
      const { ImageIds: ids = [], Owners: owners = [], ExecutableUsers: users = [], Filters: filters = [] } = input
      const malformed = ids.find((id) => !isImageId(id))
      if (malformed !== undefined) {
        return refuse('InvalidAMIID.Malformed', `Invalid id: "${malformed}" (expecting "ami-...")`)
      }
      const valuesOf = (name: string) => filters.flatMap(({ Name, Values = [] }) => (Name === name ? Values : []))
      const known = imagesIn(caller.accountRegion.region).map((image) => pinnedBy(valuesOf('name'), image))
      const others = [...new Set([...ids, ...valuesOf('image-id')])].filter(
        (id) => isImageId(id) && !known.some(({ imageId }) => imageId === id),
      )
      const isWanted = ({ imageId, owner }: Image): boolean =>
        (ids.length === 0 || ids.includes(imageId)) &&
        (users.length === 0 || users.includes('all')) &&
        (owners.length === 0 || owners.includes(ALIAS) || owners.includes(owner) || others.includes(imageId))
      const all = [...known, ...others.map(standInFor)].filter(isWanted)
      const idOf = ({ imageId }: Image): string => imageId
      const kind = { ids: undefined, missing: 'InvalidAMIID.NotFound', filters: FILTERS, idOf }
      return pageResponse('Images', selectPage(input, all, kind, imageView))
    },
  },
}
