import { MESSAGE_BYTES_MAX, subject } from '../bus.ts'
import type { BusTest } from './bus-test.ts'

/** The datagram contract of every bus. No faults are injected, so no message is lost. */
export const datagramsContract = (test: BusTest): void => {
  test('a datagram reaches all listeners of its subject and no others', async (t, { near, far, settle }, at) => {
    const got: string[] = []
    far.listen(at, (message) => void got.push(`far ${message.join()}`))
    near.listen(at, (message) => void got.push(`near ${message.join()}`))
    far.listen(subject(at, 'other'), (message) => void got.push(`other ${message.join()}`))
    await settle()
    near.send(at, Uint8Array.of(1, 2))
    near.send(at, new Uint8Array())
    await settle()
    t.deepEqual(got.toSorted(), ['far ', 'far 1,2', 'near ', 'near 1,2'])
  })

  test('a datagram without a listener is dropped', async (t, { near, far, settle }, at) => {
    near.send(at, Uint8Array.of(1))
    await settle()
    const got: number[] = []
    far.listen(at, ([first = 0]) => void got.push(first))
    await settle()
    near.send(at, Uint8Array.of(2))
    await settle()
    t.deepEqual(got, [2])
  })

  test('delivery is never synchronous with sending', async (t, { near, settle }, at) => {
    let delivered = false
    near.listen(at, () => void (delivered = true))
    await settle()
    near.send(at, Uint8Array.of(1))
    t.false(delivered)
    await settle()
    t.true(delivered)
  })

  test('each listener gets its own copy of the bytes', async (t, { near, far, settle }, at) => {
    const got: string[] = []
    const receive = (message: Uint8Array): void => {
      got.push(message.join())
      message.fill(0)
    }
    near.listen(at, receive)
    far.listen(at, receive)
    far.listen(at, receive)
    await settle()
    const message = Uint8Array.of(1, 2)
    near.send(at, message)
    message.fill(9)
    await settle()
    t.deepEqual(got.splice(0), ['1,2', '1,2', '1,2'])

    near.send(at, Uint8Array.of(3), true)
    await settle()
    t.deepEqual(got, ['3', '3', '3'], 'also if the sender hands its bytes over')
    t.is(message.join(), '9,9')
  })

  test('an unsubscribed listener receives nothing, not even datagrams in flight', async (t, { near, settle }, at) => {
    let delivered = 0
    const stop = near.listen(at, () => void (delivered += 1))
    await settle()
    near.send(at, Uint8Array.of(1))
    stop()
    await settle()
    near.send(at, Uint8Array.of(2))
    await settle()
    t.is(delivered, 0)
  })

  test('a function that listens twice can be unsubscribed once and keep the other subscription', async (t, {
    near,
    settle,
  }, at) => {
    let delivered = 0
    const receive = (): void => void (delivered += 1)
    const stop = near.listen(at, receive)
    near.listen(at, receive)
    await settle()
    near.send(at, Uint8Array.of(1))
    await settle()
    t.is(delivered, 2)
    stop()
    near.send(at, Uint8Array.of(2))
    await settle()
    t.is(delivered, 3)
  })

  test('a listener that throws stays subscribed and does not affect other listeners', async (t, {
    near,
    far,
    settle,
  }, at) => {
    const got: string[] = []
    far.listen(at, ([first = 0]) => {
      got.push(`bad ${first}`)
      throw new Error('thrown by a listener')
    })
    far.listen(at, ([first = 0]) => void got.push(`good ${first}`))
    await settle()
    near.send(at, Uint8Array.of(1))
    near.send(at, Uint8Array.of(2))
    await settle()
    t.deepEqual(got.toSorted(), ['bad 1', 'bad 2', 'good 1', 'good 2'])
  })

  test('a datagram of the maximum length is delivered, and a longer one is lost', async (t, {
    near,
    far,
    settle,
  }, at) => {
    const lengths: number[] = []
    far.listen(at, (message) => void lengths.push(message.length))
    await settle()
    near.send(at, new Uint8Array(MESSAGE_BYTES_MAX + 1))
    near.send(at, new Uint8Array(MESSAGE_BYTES_MAX))
    await settle()
    t.deepEqual(lengths, [MESSAGE_BYTES_MAX])
  })
}
