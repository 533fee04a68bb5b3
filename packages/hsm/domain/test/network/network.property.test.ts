import { fc, testProp } from '@fast-check/ava'
import * as E from 'fp-ts/lib/Either.js'
import {
  type ControlFact,
  canonicalControlPlane,
  decideNetwork,
  decodeControlFact,
  emptyControlPlane,
  encodeControlFact,
  evolveControl,
  type NetworkRequest,
  type AccountRegion,
} from '../../src/cluster/index.ts'
import { defaultOf, mine, theirs, zones } from './samples.ts'

const name = fc.constantFrom('a', 'b', 'c')
const id = (prefix: string) => name.map((letter) => `${prefix}-${letter}`)
const cidr = fc.constantFrom(
  '10.1.0.0/16',
  '10.2.0.0/16',
  '10.1.0.0/24',
  '10.1.1.0/24',
  '10.2.0.0/24',
  '10.1.0.0/28',
  'x',
)
const tags = fc.constant([])
const rule = fc.record({
  ruleId: id('sgr'),
  isEgress: fc.boolean(),
  protocol: fc.constantFrom('tcp', '-1'),
  peer: fc.oneof(cidr, id('sg')),
})
const shared = { resourceArns: fc.constant([]), principals: fc.array(fc.constantFrom(mine.account, theirs.account)) }

const of = <Type extends NetworkRequest['type']>(type: Type, members: object): fc.Arbitrary<NetworkRequest> =>
  fc.record(members as Record<string, fc.Arbitrary<unknown>>).map((drawn) => ({ type, ...drawn }) as never)

const request: fc.Arbitrary<NetworkRequest> = fc.oneof(
  of('CreateVpc', { vpcId: id('vpc'), cidr, tags }),
  of('DeleteVpc', { vpcId: id('vpc') }),
  of('CreateSubnet', {
    subnetId: id('subnet'),
    vpcId: id('vpc'),
    cidr,
    availabilityZone: fc.constantFrom(...zones),
    zones: fc.constant(zones),
    tags,
  }),
  of('DeleteSubnet', { subnetId: id('subnet') }),
  of('CreateSecurityGroup', { groupId: id('sg'), vpcId: id('vpc'), name, description: name, tags }),
  of('DeleteSecurityGroup', { groupId: id('sg') }),
  of('AuthorizeSecurityGroup', { groupId: id('sg'), rules: fc.array(rule, { maxLength: 2 }) }),
  of('RevokeSecurityGroup', {
    groupId: id('sg'),
    isEgress: fc.boolean(),
    ruleIds: fc.array(id('sgr'), { maxLength: 2 }),
    rules: fc.array(rule, { maxLength: 1 }),
  }),
  of('CreateVpcPeeringConnection', {
    peeringId: id('pcx'),
    vpcId: id('vpc'),
    peer: id('vpc').map((vpcId) => ({ ...theirs, vpcId })),
    tags,
  }),
  of('AcceptVpcPeeringConnection', { peeringId: id('pcx') }),
  of('DeleteVpcPeeringConnection', { peeringId: id('pcx') }),
  of('CreateResourceShare', { ...shared, shareArn: id('arn'), name, tags }),
  of('DeleteResourceShare', { shareArn: id('arn') }),
)

/** The log that the requests produce. A refused request adds no events. */
const logAfter = (requests: ReadonlyArray<readonly [AccountRegion, NetworkRequest]>): ReadonlyArray<ControlFact> => {
  const log: ControlFact[] = []
  let state = emptyControlPlane
  for (const [accountRegion, next] of requests) {
    const defaultVpcs = [defaultOf(mine), defaultOf(theirs)]
    const decision = decideNetwork({ ...next, ...accountRegion, at: 1, defaultVpcs }, state)
    for (const fact of E.isRight(decision) ? decision.right : []) {
      log.push(fact)
      state = evolveControl(state, fact)
    }
  }
  return log
}
const history = fc.array(fc.tuple(fc.constantFrom(mine, theirs), request), { maxLength: 60, size: 'max' }).map(logAfter)

testProp('every resource belongs to an existing VPC', [history], (t, log) => {
  const { networks } = log.reduce(evolveControl, emptyControlPlane)
  const { vpcs = {}, subnets = {}, groups = {}, routeTables = {} } = networks ?? {}
  const all = [...Object.values(subnets), ...Object.values(groups), ...Object.values(routeTables)]
  t.deepEqual(
    all.filter(({ vpcId }) => vpcs[vpcId] === undefined),
    [],
  )
})

testProp('a log folds to the same state after encoding and decoding', [history], (t, log) => {
  const read = log.flatMap((fact) => {
    const decoded = decodeControlFact(encodeControlFact(fact))
    return E.isRight(decoded) ? [decoded.right] : []
  })
  const text = (facts: ReadonlyArray<ControlFact>): string =>
    canonicalControlPlane(facts.reduce(evolveControl, emptyControlPlane))
  t.is(read.length, log.length)
  t.is(text(read), text(log))
})
