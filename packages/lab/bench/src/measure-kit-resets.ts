import { pkcs11Module } from '@hsmlab/pkcs11-module'
import type { KitResets } from './figures.ts'
import { askKms } from './kms-load.ts'
import type { LoadGenerator } from './load.ts'
import { BenchFailure, startServer, stopServer } from './run-tool.ts'
import { HSMLAB, readyMadePin } from './targets.ts'
import { timeResets } from './time-commands.ts'

type Variables = Readonly<
  Record<'HSMLAB_API_URL' | 'HSMLAB_API_TOKEN' | 'AWS_ENDPOINT_URL' | 'P11_KIT_SERVER_ADDRESS', string>
>

/** Does what a test kit does under `hsmlab run`: it borrows the instance, and resets it over HTTP after each test. */
const timeSuite = async (
  { fill }: LoadGenerator,
  hsmKeys: number,
  kmsKeys: number,
  ofTest = { inHsms: 1, inKms: 1 },
): Promise<ReadonlyArray<number>> => {
  const args = [HSMLAB, 'run', '--no-config', '--', process.execPath, HSMLAB, 'temporary']
  // `hsmlab temporary` stops when its input ends.
  const { child, output } = await startServer(process.execPath, args, {}, (text) => text.endsWith('}\n'), 'pipe')
  try {
    const env = JSON.parse(output) as Variables
    const module = pkcs11Module()
    const socket = env.P11_KIT_SERVER_ADDRESS.replace('unix:path=', '')
    const target = { socket, pin: readyMadePin(), ...(module !== undefined && { module }) }
    const port = Number(new URL(env.AWS_ENDPOINT_URL).port)
    const createKeys = async (inHsms: number, inKms: number): Promise<void> => {
      if (inHsms > 0) await fill(target, inHsms)
      for (let key = 0; key < inKms; key += 1) await askKms(port, { operation: 'CreateKey', input: {} })
    }
    const post = async (path: string): Promise<void> => {
      const headers = { authorization: `Bearer ${env.HSMLAB_API_TOKEN}` }
      const response = await fetch(`${env.HSMLAB_API_URL}/v1/${path}`, { method: 'POST', headers })
      const body = await response.text()
      if (!response.ok) throw new BenchFailure(`${path}: ${body}`)
    }
    await createKeys(hsmKeys, kmsKeys)
    return await timeResets(post, () => createKeys(ofTest.inHsms, ofTest.inKms))
  } finally {
    await stopServer(child)
  }
}

/** Times the resets of a test suite, without keys in its checkpoint and with `keys` of each kind. */
export const measureKitResets = async (load: LoadGenerator, keys: number): Promise<KitResets> => ({
  keys,
  emptyMillis: await timeSuite(load, 0, 0),
  afterNoCallMillis: await timeSuite(load, 0, 0, { inHsms: 0, inKms: 0 }),
  afterKmsMillis: await timeSuite(load, 0, 0, { inHsms: 0, inKms: 1 }),
  hsmKeysMillis: await timeSuite(load, keys, 0),
  kmsKeysMillis: await timeSuite(load, 0, keys),
})
