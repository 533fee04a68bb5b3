import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { invalid } from '../refusals.ts'

type Range = Readonly<{ least: number; most: number }>
/** `perGib` is the maximum IOPS for each GiB. */
type Kind = Readonly<{ size: Range; iops?: Range & Readonly<{ usual?: number; perGib: number }>; throughput?: Range }>

/** Limits of the types of volumes ("CreateVolume", Amazon EC2 API Reference; "Amazon EBS volume types"). */
const KINDS: Readonly<Record<string, Kind>> = {
  gp2: { size: { least: 1, most: 16_384 } },
  gp3: {
    size: { least: 1, most: 65_536 },
    iops: { least: 3000, most: 80_000, usual: 3000, perGib: 500 },
    throughput: { least: 125, most: 2000 },
  },
  io1: { size: { least: 4, most: 16_384 }, iops: { least: 100, most: 64_000, perGib: 50 } },
  io2: { size: { least: 4, most: 65_536 }, iops: { least: 100, most: 256_000, perGib: 1000 } },
  st1: { size: { least: 125, most: 16_384 } },
  sc1: { size: { least: 125, most: 16_384 } },
  standard: { size: { least: 1, most: 1024 } },
}

const MULTI_ATTACH_KINDS: ReadonlyArray<string> = ['io1', 'io2']

export type Shape = Readonly<{ kind: string; size: number; iops?: number; throughput?: number; isShared?: true }>
type VolumeSpec = Readonly<{
  kind: string
  size: number
  iops?: number | undefined
  throughput?: number | undefined
  isShared?: boolean | undefined
}>

/** gp2 has 3 IOPS for each GiB, from 100 to 16,000. */
const gp2Iops = (size: number): number => Math.min(Math.max(3 * size, 100), 16_000)

const outside = ({ least, most }: Range, value: number): boolean => value < least || value > most

/** Validates the type, size and performance that a client requests for a volume. */
export const shapeOf = ({ kind, size, iops, throughput, isShared }: VolumeSpec): Outcome<Shape> => {
  const limits = KINDS[kind]
  if (limits === undefined) return refuse('UnknownVolumeType', `Unsupported volume type '${kind}'`)
  if (outside(limits.size, size)) {
    const { least, most } = limits.size
    return invalid(
      `Volume of ${size}GiB is ${size < least ? 'too small' : 'too large'} for volume type ${kind}; it must be from ${least} to ${most}GiB.`,
    )
  }
  if (iops !== undefined && limits.iops === undefined) {
    return refuse('InvalidParameterCombination', `The parameter iops is not supported for ${kind} volumes.`)
  }
  if (throughput !== undefined && limits.throughput === undefined) {
    return refuse('InvalidParameterCombination', `The parameter throughput is not supported for ${kind} volumes.`)
  }
  if (isShared === true && !MULTI_ATTACH_KINDS.includes(kind)) {
    return refuse('InvalidParameterCombination', `Multi-Attach is supported for io1 and io2 volumes, not for ${kind}.`)
  }
  const shared = isShared === true ? { isShared } : {}
  if (limits.iops === undefined)
    return E.right({ kind, size, ...(kind === 'gp2' && { iops: gp2Iops(size) }), ...shared })
  const given = iops ?? limits.iops.usual
  if (given === undefined) {
    return refuse('MissingParameter', `The parameter iops must be specified for ${kind} volumes.`)
  }
  if (outside(limits.iops, given)) {
    const { least, most } = limits.iops
    return invalid(`Volume iops of ${given} is out of range for ${kind}; it must be from ${least} to ${most}.`)
  }
  if (given > limits.iops.perGib * size && given !== limits.iops.usual) {
    return invalid(
      `Iops to volume size ratio of ${(given / size).toFixed(1)} is too high; maximum is ${limits.iops.perGib}.`,
    )
  }
  if (limits.throughput === undefined) return E.right({ kind, size, iops: given, ...shared })
  const speed = throughput ?? limits.throughput.least
  if (outside(limits.throughput, speed)) {
    const { least, most } = limits.throughput
    return invalid(`Throughput of ${speed} MiB/s is out of range for ${kind}; it must be from ${least} to ${most}.`)
  }
  return E.right({ kind, size, iops: given, throughput: speed, ...shared })
}
