import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { freePort } from '@hsmlab/adapter-nats/testing'
import { median, type NetworkCost, sumSetbacks } from './figures.ts'
import type { LoadGenerator, Target } from './load.ts'
import { startInstance } from './targets.ts'
import { warmUp } from './warm-up.ts'

const HOST = '127.0.0.1'
/** The instance is new, so none of its code has been optimized yet. */
const WARM_UP_CALLS = 10_000

/** Creates a folder with only the configuration that a client on another host would have. */
const remoteFolder = async (folder: string, data: string, port: number): Promise<string> => {
  const cluster = { hsm_ca_file: join(data, 'customerCA.crt'), servers: [{ hostname: HOST, port, enable: true }] }
  await mkdir(join(folder, 'etc'), { recursive: true })
  await writeFile(join(folder, 'etc/cloudhsm-pkcs11.cfg'), JSON.stringify({ clusters: [{ type: 'hsm1', cluster }] }))
  return folder
}

/** Alternates between the two transports, because the machine's speed changes between rounds. */
export const compareWays = async (
  load: LoadGenerator,
  { socket, network }: Readonly<{ socket: Target; network: Target }>,
  { rounds, millis }: Readonly<{ rounds: number; millis: number }>,
): Promise<NetworkCost> => {
  const measured: Array<Omit<NetworkCost, 'addedMicros'>> = []
  for (let round = 0; round < rounds; round += 1) {
    const near = await load.run(socket, 'ecdsa', 'threads', 1, millis)
    const far = await load.run(network, 'ecdsa', 'threads', 1, millis)
    measured.push({
      socketMicros: near.p50Micros,
      networkMicros: far.p50Micros,
      ...sumSetbacks([near, far]),
    })
  }
  return {
    socketMicros: median(measured.map(({ socketMicros }) => socketMicros)),
    networkMicros: median(measured.map(({ networkMicros }) => networkMicros)),
    addedMicros: median(measured.map(({ socketMicros, networkMicros }) => networkMicros - socketMicros)),
    ...sumSetbacks(measured),
  }
}

/** Signs through our own module: over the socket, and over TCP with TLS on this host. */
export const measureNetwork = async (
  load: LoadGenerator,
  folder: string,
  module: string,
  rounds: Readonly<{ rounds: number; millis: number }>,
): Promise<NetworkCost> => {
  const port = await freePort()
  await using instance = await startInstance(join(folder, 'data'), ['--listen', `${HOST}:${port}`])
  const env = { HSMLAB_DATA: await remoteFolder(join(folder, 'client'), instance.data, port) }
  const socket = { module, pin: instance.pin, socket: instance.socket }
  const network = { module, pin: instance.pin, env }
  await load.makeKeys(socket)
  for (const target of [socket, network]) {
    await warmUp(async (step) => (await load.run(target, 'ecdsa', 'threads', 1, step)).perSecond, WARM_UP_CALLS)
  }
  return await compareWays(load, { socket, network }, rounds)
}
