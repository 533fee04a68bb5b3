import { createServer } from 'node:net'
import * as E from 'fp-ts/lib/Either.js'
import type { DatabaseServer } from '@hsmlab/ports'
import { type AsyncResult, failed } from './failed.ts'
import { listenAddress } from './listen-address.ts'

type Address = Omit<DatabaseServer, 'version'>

/** All of 127.0.0.0/8 is the loopback interface on Linux, so that several servers can have the port that people expect. */
const ADDRESSES = 254
const PORTS = 100
const PORT_MAX = 65_535

const isFree = ({ address: host, port }: Address): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer()
    server.once('error', () => resolve(false))
    server.listen({ host, port, exclusive: true }, () => server.close(() => resolve(true)))
  })

/** See `DatabaseEngine`. */
export const freeAddress = async (
  { number, isFixed }: Readonly<{ number: number; isFixed: boolean }>,
  isTaken: (address: Address) => boolean,
): AsyncResult<Address> => {
  const last = isFixed ? number : Math.min(PORT_MAX, number + PORTS)
  // Servers that listen on all addresses need different ports.
  const hosts = listenAddress() === undefined ? ADDRESSES : 1
  for (let port = number; port <= last; port += 1) {
    for (let host = 1; host <= hosts; host += 1) {
      const found = { address: `127.0.0.${host}`, port }
      if (!isTaken(found) && (await isFree(found))) return E.right(found)
      // A program that listens on all addresses occupies this port on each of them.
      if (host > 1 && !(await isFree({ address: '127.255.255.254', port }))) break
    }
  }
  const owner = hosts === 1 ? 'another database of this container' : 'another program on this machine'
  return failed(`Port ${number} is taken by ${owner}. Choose another port.`)
}
