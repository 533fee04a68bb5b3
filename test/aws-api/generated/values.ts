import { membersOf, type ServiceModel, type Shape, shapeOf } from '@hsmlab/aws-front'
import { seededRandom } from '@hsmlab/ports/memory'
import type { Members, Value } from './wire.ts'

const ODD_TEXTS = [
  ['', ' ', ' a ', '.', '..', '/', '//', '*', '?', '%', '%zz', '+'],
  ['\\', '(', '[', '$&', '${a}', '"', "'", '<a>&amp;'],
  ['\0', '\t', '\r\n', '\u007f', '\u0085', 'é', '€', '😀', '\ud800', '\uffff', 'İ'],
  ['__proto__', 'constructor', 'toString', 'null', '-1', '1e999', 'NaN', '{}', '[]', '{"Statement":[null]}'],
  ['arn:', 'arn:aws:::::', 'alias/', '0.0.0.0/99', '::/0', 'bytes=9-1', 'AA==', '['.repeat(6000), 'é'.repeat(1100)],
].flat()
const ODD_NUMBERS = [0, -1, 1, 2 ** 31 - 1, 2 ** 31, -(2 ** 31), 2 ** 53, 1e300, -1e300, 0.5]
/** Epoch seconds. The largest JavaScript date is 8.64e12. */
const ODD_MOMENTS = [0, -1, 0.0001, 253_402_300_800, 8.64e12 + 1, 1e20, -1e20, 1e308, '2026-02-30T00:00:00Z']
const LENGTH_MAX = 3000
const DEPTH_MAX = 5

const POLICY = {
  Version: '2012-10-17',
  Statement: [{ Effect: 'Allow', Principal: { AWS: '000000000000' }, Action: '*', Resource: '*' }],
}

/** Valid values that no response contains, keyed by member name in lower case. */
const HINTS: Readonly<Record<string, ReadonlyArray<Value>>> = {
  aliasname: ['alias/one', 'alias/two'],
  allowedmethods: ['GET'],
  availabilityzone: ['us-east-1a', 'us-east-1b'],
  bucket: ['bucket-one', 'bucket-two'],
  cidrblock: ['10.9.0.0/16', '10.9.1.0/24', '10.0.200.0/24'],
  copysource: ['bucket-one/one', 'bucket-two/two'],
  destinationcidrblock: ['10.8.0.0/16'],
  device: ['/dev/sdf'],
  granteeprincipal: ['arn:aws:iam::000000000000:root'],
  name: ['one'],
  trailname: ['one'],
  hsmtype: ['hsm2m.medium'],
  imageid: ['ami-12345678'],
  ipprotocol: ['tcp', '-1'],
  policy: [JSON.stringify(POLICY)],
  policyname: ['default'],
  protocol: ['6'],
  replicaregion: ['eu-west-1'],
  rolearn: ['arn:aws:iam::000000000000:role/one'],
  s3bucketname: ['bucket-one'],
}

/** Request members whose values appear in responses under a different name. */
const SYNONYMS: Readonly<Record<string, string>> = {
  targetkeyid: 'keyid',
  destinationkeyid: 'keyid',
  sourcesnapshotid: 'snapshotid',
  resourceid: 'clusterid',
  resources: 'vpcid',
}

/** Generates inputs for operations. Most values are valid, so that calls get past validation, and a few are unusual. */
export const inputs = (seed: number | string, hints: typeof HINTS = {}) => {
  const random = seededRandom(seed)
  const below = (count: number): number => Buffer.from(random.bytes(4)).readUInt32BE() % count
  const oneOf = <A>(all: ReadonlyArray<A>): A => all[below(all.length)] as A
  const percent = (share: number): boolean => below(100) < share
  const learned = new Map<string, string[]>()

  const known = (name: string): Value | undefined => {
    const lower = name.toLowerCase()
    const found =
      hints[lower] ?? HINTS[lower] ?? learned.get(SYNONYMS[lower] ?? lower) ?? learned.get(lower.replace(/s$/, ''))
    return found && oneOf(found)
  }

  const edge = ({ min = 0, max = LENGTH_MAX }: Shape): number => oneOf([min - 1, min, max, max + 1])
  const sized = (length: number, sign: string): string => sign.repeat(Math.max(0, Math.min(length, LENGTH_MAX)))

  const odd = (shape: Shape, usual: Value): Value => {
    if (shape.type === 'timestamp') return oneOf(ODD_MOMENTS)
    if (shape.type === 'blob') return Buffer.from(sized(edge(shape), '\0')).toString('base64')
    if (typeof usual === 'number') return percent(40) ? edge(shape) : oneOf(ODD_NUMBERS)
    if (typeof usual !== 'string') return usual
    if (percent(20)) return sized(edge(shape), oneOf(['a', '9', '€']))
    return percent(50) ? oneOf(ODD_TEXTS) : oneOf([usual + oneOf(ODD_TEXTS), usual.slice(0, -1)])
  }

  const usual = (name: string, shape: Shape): Value => {
    if (shape.type === 'boolean') return name !== 'DryRun' && percent(50)
    if (shape.type === 'timestamp') return Math.floor(Date.now() / 86_400_000 + oneOf([-1, 1, 30])) * 86_400
    if (shape.type === 'blob') return known(name) ?? Buffer.alloc(Math.max(32, shape.min ?? 0)).toString('base64')
    if (shape.type !== 'string') return hints[name.toLowerCase()]?.[0] ?? Math.max(shape.min ?? 1, oneOf([1, 1, 20]))
    return shape.enum === undefined ? (known(name) ?? oneOf(['one', 'two'])) : oneOf(shape.enum)
  }

  type Drawing = Readonly<{ model: ServiceModel; oddShare: number; optionalCount: number }>

  const draw = (drawing: Drawing, name: string, shapeName: string, depth: number): Value => {
    const { model, oddShare, optionalCount } = drawing
    const shape = shapeOf(model, shapeName)
    const { member, key, value, required = [] } = shape
    const some = <A>(make: () => A): A[] => Array.from({ length: percent(oddShare) ? oneOf([0, 2, 3]) : 1 }, make)
    if (member !== undefined) return some(() => draw(drawing, name, member.shape, depth + 1))
    if (key !== undefined && value !== undefined) {
      return Object.fromEntries(some(() => [key, value].map((half) => draw(drawing, 'entry', half.shape, depth + 1))))
    }
    if (shape.type !== 'structure') return percent(oddShare) ? odd(shape, usual(name, shape)) : usual(name, shape)
    const all = membersOf(shape)
    const isWanted = (own: string): boolean =>
      required.includes(own) ||
      (Object.hasOwn(hints, own.toLowerCase()) && percent(90)) ||
      (depth < DEPTH_MAX && below(all.length) < optionalCount)
    return Object.fromEntries(
      all.flatMap(([own, inner]) => (isWanted(own) ? [[own, draw(drawing, own, inner.shape, depth + 1)]] : [])),
    )
  }

  /** Mutates a value by giving one member, at any depth, an unusual or new value. */
  const changed = (model: ServiceModel, name: string, shapeName: string, value: Value | undefined): Value => {
    const shape = shapeOf(model, shapeName)
    const all = membersOf(shape)
    if (shape.member !== undefined && Array.isArray(value)) return [changed(model, name, shape.member.shape, value[0])]
    if (value === undefined || all.length === 0) {
      const isPlain = value !== undefined && typeof value !== 'object'
      return isPlain ? odd(shape, value) : draw({ model, oddShare: 60, optionalCount: 2 }, name, shapeName, 1)
    }
    const members = value as Members
    const present = all.filter(([own]) => own in members)
    const [own, inner] = oneOf(present.length > 0 && percent(50) ? present : all)
    return { ...members, [own]: changed(model, own, inner.shape, members[own]) }
  }

  return {
    shuffled: <A>(all: ReadonlyArray<A>): ReadonlyArray<A> =>
      all
        .map((each) => [below(2 ** 30), each] as const)
        .sort(([a], [b]) => a - b)
        .map(([, each]) => each),
    /** The input with the newest values in place of `$name`. */
    filledIn: (input: Members): Members =>
      JSON.parse(JSON.stringify(input), (_, value: unknown) =>
        typeof value === 'string' && value.startsWith('$') ? learned.get(value.slice(1))?.at(-1) : value,
      ) as Members,
    /** `valid` is an input with which the operation has succeeded. Usually it is reused with one mutation. */
    next: (model: ServiceModel, operation: string, valid: Members | undefined): Members => {
      const shape = model.operations[operation]?.input
      if (shape === undefined) return {}
      if (valid !== undefined && percent(70)) return changed(model, '', shape, valid) as Members
      const drawing = { model, oddShare: oneOf([0, 0, 15, 40]), optionalCount: oneOf([0, 1, 2, 4]) }
      return draw(drawing, '', shape, 0) as Members
    },
    /** Collects the names and ids in a JSON or XML response, for use in later inputs. */
    learn: (answer: string): void => {
      for (const [, name = '', value = ''] of answer
        .replaceAll('&quot;', '')
        .matchAll(/["<](\w+)(?:":"|>)([^"<]{1,2000})(?=["<])/g)) {
        const before = learned.get(name.toLowerCase()) ?? []
        learned.set(name.toLowerCase(), [...before.filter((each) => each !== value).slice(-3), value])
      }
    },
  }
}
