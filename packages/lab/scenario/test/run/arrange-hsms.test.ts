import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { arrangeHsms, type HsmPlace, spreadPlaces } from '../../src/run/arrange-hsms.ts'

const ZONES = ['a', 'b', 'c']

/** The first letter of an address is its zone. */
const placesOf = (addresses: string) =>
  addresses.split(' ').map((eniIp) => ({ availabilityZone: eniIp.charAt(0), eniIp }))

/** Resolves to the addresses afterwards, and to the error if there is one. */
const arranged = async (present: string, wanted: ReadonlyArray<HsmPlace>, quota: number): Promise<string> => {
  const addresses = new Set(present.split(' '))
  const listed = (): string => [...addresses].sort().join(' ')
  const instance: Parameters<typeof arrangeHsms>[0] = {
    project: 'lab',
    status: async () => {
      const hsms = placesOf(listed()).map((place) => ({
        ...place,
        hsmId: place.eniIp,
        state: 'ACTIVE',
        digest: 'same',
      }))
      return E.right({ clusters: [{ hsms }] } as unknown as InstanceStatus)
    },
    aws: async (_service, operation, input) => {
      const { HsmId = '', AvailabilityZone = '', IpAddress = `${AvailabilityZone}9` } = input as Record<string, string>
      if (operation === 'DeleteHsm') addresses.delete(HsmId)
      else if (addresses.size < quota) addresses.add(IpAddress)
      else return E.left({ code: 'CloudHsmInvalidRequestException', message: `The limit of ${quota} HSMs is reached.` })
      return E.right({})
    },
  }
  const result = await arrangeHsms(instance, wanted, new AbortController().signal)
  return E.isLeft(result) ? `${listed()}: ${result.left.message}` : listed()
}

test('replaced HSMs return to their addresses, also at the quota', async (t) => {
  for (const quota of [3, 4, 6]) t.is(await arranged('a2 b2 c2', placesOf('a1 b1 c1'), quota), 'a1 b1 c1')
})

test('another number of HSMs keeps the addresses that it can', async (t) => {
  const withCount = (present: string, count: number) =>
    arranged(present, spreadPlaces(placesOf(present), ZONES, count), 6)
  t.is(await withCount('c1 a1 b1', 2), 'a1 b1')
  t.is(await withCount('b1 c1', 2), 'b1 c1')
  t.is(await withCount('a1 b1 c1', 5), 'a1 a9 b1 b9 c1')
})

test('the last HSM is not deleted to make room', async (t) => {
  t.regex(await arranged('a2', placesOf('a1'), 1), /^a2: .*HSMLAB_HSM_QUOTA/)
})
