import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { opensslEngine, systemRandom } from '@hsmlab/adapter-node'
import { serveUnixSocket } from '@hsmlab/adapter-node/local'
import { DEFAULT_SETTINGS, openCryptoki } from '@hsmlab/pkcs11-server'
import { servePkcs11 } from '@hsmlab/pkcs11-server/p11-kit'
import { softCluster } from '@hsmlab/pkcs11-server/soft-token'
import { memoryLogger } from '@hsmlab/ports/memory'
import { codeOfError, connection } from '../../src/load/connection.ts'
import { NO_CONNECTION } from '../../src/load/samples.ts'

/** A PKCS#11 socket in a temporary folder, a connection to it, and the number of connections. */
const setUp = async (t: ExecutionContext) => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-connection-'))
  t.teardown(() => rm(folder, { recursive: true }))
  const engine = opensslEngine({ workers: 1 })
  t.teardown(() => engine.close())
  const logger = memoryLogger()
  const cluster = softCluster({
    engine,
    randomBytes: systemRandom.bytes,
    users: { user1: 'password1' },
    mode: 'FIPS',
    clusterId: 'cluster-softtoken22',
  })
  const cryptoki = openCryptoki({ engine, random: systemRandom, logger })
  let connections = 0
  const open = () => {
    connections += 1
    return cryptoki.openConnection({ clients: [cluster], settings: DEFAULT_SETTINGS })
  }
  const pkcs11Socket = join(folder, 'pkcs11.sock')
  const own = connection({ pkcs11Socket, pin: 'user1:password1', guardLogin: (_username, logIn) => logIn() })
  const listen = async () => {
    const listening = await serveUnixSocket(pkcs11Socket, servePkcs11(open, logger))
    if (E.isLeft(listening)) throw new Error(listening.left._tag)
    return listening.right
  }
  return { own, listen, connections: () => connections }
}

test('threads share one new connection after the old connection closes', async (t) => {
  const { own, listen, connections } = await setUp(t)
  const listening = await listen()
  t.teardown(listening.close)
  const [first, second] = await Promise.all([own.program(), own.program()])
  t.is(first, second)
  t.is(connections(), 1)

  first.close()
  while (!first.isClosed()) await new Promise((resolve) => void setImmediate(resolve))
  const [third, fourth] = await Promise.all([own.program(), own.program()])
  t.is(third, fourth)
  t.not(third, first)
  t.is(connections(), 2)
  own.close()
})

test('connecting fails while nothing listens on the socket, and succeeds later', async (t) => {
  const { own, listen } = await setUp(t)
  t.is(await own.program().then(() => 'connected', codeOfError), NO_CONNECTION)
  const listening = await listen()
  t.teardown(listening.close)
  t.false((await own.program()).isClosed())
  own.close()
})
