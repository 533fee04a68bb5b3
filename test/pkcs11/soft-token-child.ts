import { opensslEngine, pinoLogger, systemRandom } from '@hsmlab/adapter-node'
import { serveUnixSocket } from '@hsmlab/adapter-node/local'
import { DEFAULT_SETTINGS, openCryptoki } from '@hsmlab/pkcs11-server'
import { servePkcs11 } from '@hsmlab/pkcs11-server/p11-kit'
import { softCluster } from '@hsmlab/pkcs11-server/soft-token'
import type { SoftTokenOptions } from './soft-token.ts'

/** Runs a soft token's PKCS#11 server in a separate process, because callers block while they wait for it. */
const [path = '', house = '{}'] = process.argv.slice(2)
const { mode = 'FIPS', ...settings } = JSON.parse(house) as SoftTokenOptions
const engine = opensslEngine({ workers: 1 })
const logger = pinoLogger({ level: 'warn' })
const cluster = softCluster({
  engine,
  randomBytes: systemRandom.bytes,
  users: { user1: 'password1' },
  mode,
  clusterId: 'cluster-softtoken22',
})
const cryptoki = openCryptoki({ engine, random: systemRandom, logger })
const open = () => cryptoki.openConnection({ clients: [cluster], settings: { ...DEFAULT_SETTINGS, ...settings } })
const listening = await serveUnixSocket(path, servePkcs11(open, logger))
process.stdout.write(`${listening._tag}\n`)
