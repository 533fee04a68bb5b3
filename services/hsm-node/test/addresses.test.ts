import test from 'ava'
import { type Claim, zoneAddresses } from '../src/node/addresses.ts'

const ADDRESS = '10.0.1.10'

const lab = () => {
  const answering: string[] = []
  const hsm = (name: string, version: number): Claim => ({
    membershipVersion: () => version,
    answer: () => {
      answering.push(name)
      return () => void answering.splice(answering.indexOf(name), 1)
    },
  })
  return { answering, hsm, addresses: zoneAddresses() }
}

test('a replaced HSM that returns does not take the address from its successor', (t) => {
  const { answering, hsm, addresses } = lab()
  addresses.claim(ADDRESS, hsm('successor', 5))
  const leave = addresses.claim(ADDRESS, hsm('replaced', 3))
  t.deepEqual(answering, ['successor'])
  leave()
  t.deepEqual(answering, ['successor'])
})

test('a successor takes over the address of a running HSM, and keeps it', (t) => {
  const { answering, hsm, addresses } = lab()
  const leaveOld = addresses.claim(ADDRESS, hsm('replaced', 3))
  const leaveNew = addresses.claim(ADDRESS, hsm('successor', 5))
  addresses.claim('10.0.1.11', hsm('neighbour', 1))
  t.deepEqual(answering, ['successor', 'neighbour'])
  leaveOld()
  leaveNew()
  t.deepEqual(answering, ['neighbour'])
})
