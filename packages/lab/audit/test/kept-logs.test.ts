import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes, utf8Text } from '@hsmlab/base'
import { emptyLog, encodeRecord } from '@hsmlab/event-store'
import type { ControlMethods, LocalClient } from '@hsmlab/operator-api'
import { HASHES } from '../src/hashes.ts'
import { keptLogs } from '../src/logs/kept-logs.ts'

type Call = LocalClient<ControlMethods>['call']

const noMac = (): Uint8Array => new Uint8Array(32)

/** The controller's log with these payloads, as an instance streams it. */
const logOf = (payloads: ReadonlyArray<string>): ReadonlyArray<string> => {
  let head = emptyLog(HASHES, 'controller')
  return payloads.map((payload) => {
    const encoded = encodeRecord(HASHES, noMac, head, utf8Bytes(payload))
    head = encoded.head
    return toBase64(encoded.record)
  })
}

const serving = (served: { log: ReadonlyArray<string>; asked: number[] }): Call =>
  (async (method: string, params: { from?: number }, receive?: (event: unknown) => void) => {
    if (method === 'logs') return E.right({ logs: [{ log: 'controller', length: served.log.length }] })
    served.asked.push(params.from ?? 0)
    receive?.({ from: params.from, records: served.log.slice(params.from) })
    return E.right({ length: served.log.length })
  }) as unknown as Call

test('records are read and checked once, and a log whose records changed is read again', async (t) => {
  const served = { log: logOf(['a', 'b']), asked: [] as number[] }
  const kept = keptLogs(HASHES, serving(served))
  const seen: string[] = []
  const see = (_log: string, payload: Uint8Array): void => void seen.push(utf8Text(payload) ?? '')
  t.is((await kept.update(see)).size, 0)
  served.log = logOf(['a', 'b', 'c'])
  t.is((await kept.update(see)).size, 0)
  t.deepEqual(
    [seen, served.asked],
    [
      ['a', 'b', 'c'],
      [0, 2],
    ],
  )

  served.log = logOf(['a', 'x', 'c', 'd'])
  t.deepEqual([...(await kept.update(see))], ['controller'])
  seen.length = 0
  await kept.update(see)
  t.deepEqual(seen, ['a', 'x', 'c', 'd'])
})
