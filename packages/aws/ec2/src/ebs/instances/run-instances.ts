import * as E from 'fp-ts/lib/Either.js'
import { type Call, failedByRule, type Outcome, refuse } from '@hsmlab/aws-front'
import { fromAwsTags } from '@hsmlab/aws-kit'
import { awsCommand, Base64Codec, fromBase64, toBase64 } from '@hsmlab/base'
import { tagsFault } from '../../network/tagging.ts'
import { drawEc2Id, type Tag } from '@hsmlab/domain/cluster'
import { change, decided, type Ebs, type In, type Network } from '../ebs.ts'
import { type Image, isImageId, knownImage } from '../images/catalog.ts'
import { invalid, noSuchKeyPair } from '../refusals.ts'
import type { EbsEventOf } from '../state/events.ts'
import { holderOf, keyPairNamed, madeWith } from '../state/find.ts'
import type { EbsState, Instance } from '../state/state.ts'
import { attach } from '../volumes/attach-rows.ts'
import { makeVolume } from '../volumes/make-volume.ts'
import { type Disks, disksOf } from './disks.ts'
import { endInstance, reasonFor } from './end-instance.ts'
import { optionSettings } from './options.ts'
import { addressesIn, given, type NetworkPlacement, placeOf } from './place.ts'
import { profileSettings, findProfile } from './profile.ts'

/** "The maximum number of On-Demand instances that you can run" (DescribeAccountAttributes, Amazon EC2 API Reference). */
const INSTANCES_MAX = 20
/** "User data is limited to 16 KB, in raw form". */
export const USER_DATA_BYTES_MAX = 16_384

export const tagsFor = (
  { TagSpecifications = [] }: Pick<In<'RunInstances'>, 'TagSpecifications'>,
  type: string,
): ReadonlyArray<Tag> =>
  TagSpecifications.flatMap(({ ResourceType, Tags }) => ((ResourceType as string) === type ? fromAwsTags(Tags) : []))

export const userDataName = (instanceId: string): string => `user data of ${instanceId}`

/** The metadata options of instances whose image has `ImdsSupport` ("Use the Instance Metadata Service"). */
const IMDS_V2 = { HttpTokens: 'required', HttpPutResponseHopLimit: 2 }

const settingsIn = (
  input: In<'RunInstances'>,
  image: Image | undefined,
  { subnet, card }: NetworkPlacement,
): Instance['settings'] => {
  const isPublic = input.NetworkInterfaces?.[0]?.AssociatePublicIpAddress ?? (card === undefined && subnet.mapsPublicIp)
  const requested = {
    AssociatePublicIpAddress: isPublic || undefined,
    NetworkInterfaceId: card?.NetworkInterfaceId,
    Platform: image?.isWindows === true ? 'windows' : undefined,
    KeyName: input.KeyName,
    EbsOptimized: input.EbsOptimized,
    Monitoring: input.Monitoring?.Enabled,
    DisableApiTermination: input.DisableApiTermination,
    DisableApiStop: input.DisableApiStop,
    InstanceInitiatedShutdownBehavior: input.InstanceInitiatedShutdownBehavior,
    CpuCredits: input.CreditSpecification?.CpuCredits,
  }
  const ofImage = optionSettings({}, { MetadataOptions: image?.needsTokens === true ? IMDS_V2 : undefined })
  const plain = Object.entries(requested).flatMap(([name, value]) =>
    value === undefined || value === '' ? [] : [[name, String(value)] as const],
  )
  return { ...Object.fromEntries(plain), ...ofImage, ...optionSettings(ofImage, input) }
}

/** Validates a RunInstances request. */
const check = (ebs: Ebs, input: In<'RunInstances'>, call: Call): Outcome<void> => {
  const { ImageId: image, MinCount: least, MaxCount: most, UserData: userData } = input
  if (input.LaunchTemplate !== undefined)
    return invalid('There are no launch templates here: name the members of the request.')
  if (image === undefined) return refuse('MissingParameter', 'The request must contain the parameter ImageId')
  if (image.startsWith('resolve:ssm:')) {
    return invalid(
      `hsmlab does not have Systems Manager. Find the image with: ${awsCommand("ec2 describe-images --owners amazon --filters 'Name=name,Values=al2023-ami-2023.*-kernel-6.1-x86_64'")}`,
    )
  }
  if (!isImageId(image)) {
    return refuse('InvalidAMIID.Malformed', `Invalid id: "${image}" (expecting "ami-...")`)
  }
  if (least < 1 || most < least) return invalid(`Invalid value '${least}' for minCount: it must be from 1 to maxCount.`)
  if (most > INSTANCES_MAX) {
    return refuse(
      'InstanceLimitExceeded',
      `You have requested more instances (${most}) than your current instance limit of ${INSTANCES_MAX} allows.`,
    )
  }
  if (userData !== undefined) {
    const bytes = Base64Codec.decode(userData)
    if (E.isLeft(bytes)) return invalid('Invalid BASE64 encoding of user data.')
    if (fromBase64(bytes.right).length > USER_DATA_BYTES_MAX) return invalid('User data is limited to 16384 bytes')
  }
  const tags = (input.TagSpecifications ?? []).map(({ Tags }) => tagsFault(fromAwsTags(Tags)))
  const fault = tags.find((text) => text !== undefined)
  if (fault !== undefined) return invalid(fault)
  const cards = [input, ...(input.NetworkInterfaces ?? [])]
  if (cards.some(({ Ipv6AddressCount = 0, Ipv6Addresses = [] }) => Ipv6AddressCount + Ipv6Addresses.length > 0)) {
    return invalid('Subnets have IPv4 alone here: leave out the IPv6 addresses.')
  }
  // Configuration files name key pairs that were created manually in a real account.
  const keyName = given(input.KeyName)
  const isMissing =
    keyName !== undefined && keyPairNamed(ebs.log.state(), call.caller.accountRegion, keyName) === undefined
  return isMissing && ebs.strictness.refuses('key-pair')
    ? failedByRule('key-pair', noSuchKeyPair(keyName), 'Call CreateKeyPair or ImportKeyPair first.')
    : E.right(undefined)
}

/** The addresses of the new instances. An existing network interface in the request already has an address. */
const addressesFor = (
  state: EbsState,
  { subnet, card }: NetworkPlacement,
  input: In<'RunInstances'>,
): Outcome<ReadonlyArray<string>> => {
  if (card === undefined) {
    const [asked] = input.NetworkInterfaces ?? []
    const primary = asked?.PrivateIpAddresses?.find(({ Primary }) => Primary === true)
    const address = given(input.PrivateIpAddress ?? asked?.PrivateIpAddress ?? primary?.PrivateIpAddress)
    return addressesIn(state, subnet, input.MaxCount, address)
  }
  const { NetworkInterfaceId: id = '', PrivateIpAddress: address = '', Status } = card
  return Status === 'available' && holderOf(state, id) === undefined && input.MaxCount === 1
    ? E.right([address])
    : refuse('InvalidNetworkInterface.InUse', `Interface: [${id}] in use.`)
}

/** Creates the volumes of a new instance. A Left has the reason why a volume was not created. */
const addVolumes = async (
  ebs: Ebs,
  instance: Instance,
  { volumes }: Disks,
  tags: ReadonlyArray<Tag>,
  call: Call,
): Promise<Outcome<void>> => {
  const { instanceId, zone } = instance
  for (const [device, wanted] of volumes) {
    const volume = await makeVolume(ebs, { ...wanted, Size: wanted.VolumeSize, zone, tags }, call)
    if (E.isLeft(volume)) return volume
    const endsWithInstance = wanted.DeleteOnTermination === false ? {} : ({ endsWithInstance: true } as const)
    const attached = await attach(
      ebs,
      { volumeId: volume.right.volumeId, instanceId, device, ...endsWithInstance },
      call,
    )
    if (E.isLeft(attached)) return attached
  }
  return E.right(undefined)
}

/** Records the instances and creates their volumes. No machine is started. */
export const runInstances = async (
  ebs: Ebs,
  network: Network,
  input: In<'RunInstances'>,
  call: Call,
): Promise<Outcome<ReadonlyArray<Instance>>> => {
  const { accountRegion } = call.caller
  const checked = check(ebs, input, call)
  if (E.isLeft(checked)) return checked
  const { ImageId: imageId = '', IamInstanceProfile: profile = {} } = input
  const image = knownImage(accountRegion.region, imageId)
  const disks = disksOf(ebs, input, image, call)
  if (E.isLeft(disks)) return disks
  const ofProfile =
    (profile.Name ?? '') + (profile.Arn ?? '') === '' ? E.right(undefined) : await findProfile(ebs, profile, call)
  if (E.isLeft(ofProfile)) return ofProfile
  const { ClientToken: token, MaxCount: count, UserData: userData } = input
  const before = madeWith(ebs.log.state(), 'instances', accountRegion, token)
  if (before.length > 0) return E.right(before)
  const place = await placeOf(network, input, call)
  if (E.isLeft(place)) return place
  const {
    subnet: { zone, subnetId, vpcId },
    groups,
  } = place.right
  const settings = { ...settingsIn(input, image, place.right), RootDeviceName: disks.right.rootDevice }

  const reservationId = drawEc2Id(ebs.env.random, 'r')
  const ids = Array.from({ length: count }, () => drawEc2Id(ebs.env.random, 'i'))
  const done = await change(ebs, (state) => {
    const addresses = addressesFor(state, place.right, input)
    if (E.isLeft(addresses)) return addresses
    const launched = ids.map((instanceId, index): EbsEventOf<'InstanceLaunched'> => ({
      type: 'InstanceLaunched',
      instanceId,
      reservationId,
      index,
      ...accountRegion,
      zone,
      subnetId,
      vpcId,
      groups,
      address: addresses.right[index] ?? '',
      imageId,
      kind: input.InstanceType ?? 'm1.small',
      settings: { ...settings, ...(ofProfile.right && profileSettings(ebs, ofProfile.right)) },
      tags: tagsFor(input, 'instance'),
      ...(token !== undefined && token !== '' && { token }),
      ...(userData !== undefined && {
        userData: toBase64(ebs.secrets.seal(userDataName(instanceId), fromBase64(userData as never))),
      }),
    }))
    return decided(launched, undefined)
  })
  if (E.isLeft(done)) return done
  for (const id of ids) {
    const instance = ebs.log.state().instances.get(id)
    const added =
      instance === undefined
        ? E.right(undefined)
        : await addVolumes(ebs, instance, disks.right, tagsFor(input, 'volume'), call)
    if (E.isLeft(added)) {
      ebs.env.logger.log('error', 'ebs: an instance lacks a volume', { instanceId: id, why: added.left.message })
      const terminated = await endInstance(ebs, id, reasonFor(added.left), call)
      if (E.isLeft(terminated)) return terminated
    }
  }
  return E.right(ids.flatMap((id) => ebs.log.state().instances.get(id) ?? []))
}
