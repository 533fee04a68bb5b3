import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { placeVariables, readPlaceVariables } from '../src/index.ts'

test("a client's network location survives a round trip through environment variables", (t) => {
  const place = {
    subnetId: 'subnet-0123456789abcdef0',
    address: '10.0.1.77',
    groups: ['sg-01234567', 'cluster'],
    account: '012345678901',
  }
  t.deepEqual(readPlaceVariables(placeVariables(place)), E.right(place))
  t.deepEqual(readPlaceVariables(placeVariables(undefined)), E.right(undefined))
})

test("a client is in the cluster's security group unless another group is specified", (t) => {
  const subnetId = 'subnet-01234567'
  t.deepEqual(readPlaceVariables({ HSMLAB_CLIENT_SUBNET: subnetId }), E.right({ subnetId, groups: ['cluster'] }))
})

test('the error for a malformed variable names that variable', (t) => {
  const malformedVariable = (variables: Readonly<Record<string, string>>): string => {
    const place = readPlaceVariables({ HSMLAB_CLIENT_SUBNET: 'subnet-01234567', ...variables })
    return E.isLeft(place) ? (place.left.split(' ')[0] ?? '') : 'none'
  }
  t.is(malformedVariable({ HSMLAB_CLIENT_SUBNET: 'my subnet' }), 'HSMLAB_CLIENT_SUBNET')
  t.is(malformedVariable({ HSMLAB_CLIENT_ADDRESS: '10.0.1.256' }), 'HSMLAB_CLIENT_ADDRESS')
  t.is(malformedVariable({ HSMLAB_CLIENT_GROUPS: 'sg-01234567, default' }), 'HSMLAB_CLIENT_GROUPS')
  t.is(malformedVariable({ HSMLAB_CLIENT_ACCOUNT: '12' }), 'HSMLAB_CLIENT_ACCOUNT')
})
