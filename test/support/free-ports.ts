import { once } from 'node:events'
import { createServer, type Server } from 'node:net'
import { freePort } from '@hsmlab/adapter-nats/testing'

const ATTEMPTS = 20

const listen = async (port: number): Promise<Server | undefined> => {
  const server = createServer().listen(port, '127.0.0.1')
  try {
    await once(server, 'listening')
    return server
  } catch {
    return undefined
  }
}

/** Finds `count` consecutive free ports. */
export const freePorts = async (count: number): Promise<ReadonlyArray<number>> => {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const first = await freePort()
    const ports = Array.from({ length: count }, (_, i) => first + i)
    const servers = await Promise.all(ports.map(listen))
    for (const server of servers) server?.close()
    if (servers.every((server) => server !== undefined)) return ports
  }
  throw new Error(`no ${count} ports in a row are free`)
}
