import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import type { Owner } from '../support/instance.ts'

const HEADER_SIZE = 12

export type Traffic = Readonly<{ requests: number; bytes: number }>

/** Passes one program's connection from `socket` to `target`. The result gives what the program has sent since the previous call. */
export const countingRelay = async (t: Owner, socket: string, target: string): Promise<() => Traffic> => {
  let [requests, bytes] = [0, 0]
  const server = createServer((program) => {
    const instance = connect(target)
    let sent = Buffer.alloc(0)
    // The first byte is the protocol's version.
    let frameAt = 1
    program.on('data', (chunk: Buffer) => {
      bytes += chunk.length
      sent = Buffer.concat([sent, chunk])
      for (; frameAt + HEADER_SIZE <= sent.length; requests += 1)
        frameAt += HEADER_SIZE + sent.readUInt32BE(frameAt + 4) + sent.readUInt32BE(frameAt + 8)
    })
    for (const [from, to] of [
      [program, instance],
      [instance, program],
    ] as const)
      from.on('error', () => to.destroy()).pipe(to)
  })
  await once(server.listen(socket), 'listening')
  t.teardown(() => void server.close())
  return () => {
    const traffic = { requests, bytes }
    requests = bytes = 0
    return traffic
  }
}
