import { existsSync, readFileSync } from 'node:fs'
import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import test from 'ava'
import { memoryLogger } from '@hsmlab/ports/memory'
import { startJoined } from '@hsmlab/product/join'
import { agreement, hsmsOf, makeKey, succeeds } from '../support/cluster.ts'
import { overNats, startOverNats } from '../support/nats.ts'
import { labelsOf } from '../support/nats-services.ts'
import { makeHome, up } from '../support/product.ts'
import { until } from '../support/until.ts'
import { allConnected, otherHost, refused, tokenFor } from './folder-hosts.ts'

test('a zone moves to another host with its keys, a proxy joins, and both keep running without the operator', async (t) => {
  const product = await startOverNats(t)
  if (product === undefined) return
  const [zone, proxy, third] = [await otherHost(t), await otherHost(t), await otherHost(t)]
  await makeKey(t, product, 'before')
  const before = (await hsmsOf(product)).map(({ hsmId }) => hsmId)

  const token = await tokenFor(product, 'us-east-1b')
  const older = { dataDirectory: third.data, token, version: '0.0.1', logger: memoryLogger(), nats: {}, port: 0 }
  t.like(await startJoined(older), { left: { code: 'WrongVersion' } })
  await refused(t, third, 'TokenUnknown', 'join', `${token.slice(0, -22)}${'A'.repeat(22)}`)
  await refused(t, third, 'TokenMalformed', 'join', token.slice(0, -1))
  await refused(t, product, 'PidFileHeld', 'join', token)
  await succeeds(t, zone, 'join', token, '--detach')
  await refused(t, third, 'TokenUsed', 'join', token)
  await refused(t, product, 'AlreadyElsewhere', 'invite', 'us-east-1b')
  t.false(existsSync(join(product.data, 'hsm/us-east-1b')))

  const late = await tokenFor(product, 'proxy', '--for', '1ms')
  await after(2)
  await refused(t, proxy, 'TokenExpired', 'join', late)
  await succeeds(t, proxy, 'join', await tokenFor(product, 'proxy'), '--detach')
  await agreement(product, 3)
  t.deepEqual(
    (await hsmsOf(product)).map(({ hsmId }) => hsmId),
    before,
  )
  await makeKey(t, proxy, 'beside')
  const { signingKey } = JSON.parse(readFileSync(join(product.data, 'keys/controller.json'), 'utf8')) as {
    signingKey: { privateKey: string }
  }
  const own = readFileSync(join(zone.data, 'services/hsm-node-us-east-1b/credentials.json'), 'utf8')
  t.false(own.includes(signingKey.privateKey))

  await cp(join(zone.data, 'services'), join(third.data, 'services'), { recursive: true })
  await refused(t, third, 'AlreadyRunning', 'join')
  await refused(t, third, 'FolderOfService', 'up', '--port', '0')
  await refused(t, product, 'StillRunning', 'forget', 'us-east-1b')

  // Changed settings restart the services on the other hosts.
  await product.stop()
  await refused(t, product, 'ServicesElsewhere', 'up', '--port', '0')
  await up(t, product, ...overNats(product.server), '--log-level', 'warn')
  await allConnected(product)
  t.regex(readFileSync(join(proxy.data, 'services/client-proxy/credentials.json'), 'utf8'), /LOG_LEVEL": "warn/)
  await agreement(product, 3)
  t.deepEqual((await labelsOf(proxy)).toSorted(), ['before', 'beside'])

  // The host of the zone is lost.
  await succeeds(t, zone, 'down')
  t.regex((await product.hsmlab('status')).text, /hsm-node-us-east-1b +127\.0\.0\.1 +does not answer/)
  await succeeds(t, product, 'forget', 'us-east-1b')
  await until(
    () => hsmsOf(product),
    (hsms) => hsms.some(({ hsmId }) => !before.includes(hsmId)),
  )
  await agreement(product, 3)
  await refused(t, zone, 'ServiceUnknown', 'join')

  await refused(t, product, 'KeptElsewhere', 'save', product.file('state'))
  await succeeds(t, proxy, 'down')
  await succeeds(t, product, 'forget', 'proxy-2')
  t.regex((await product.hsmlab('status')).text, /client-proxy-2 was forgotten/)
  await succeeds(t, product, 'replay', '--verify')
})

test('a single-process instance refuses to invite, and explains how to start for several hosts', async (t) => {
  const home = await makeHome(t)
  await refused(t, home, 'NatsNeeded', 'up', '--join-at', '127.0.0.1')
  await up(t, home, '--empty')
  t.regex((await home.hsmlab('invite', 'proxy')).text, /start with: hsmlab up --nats URL --join-at ADDRESS/)
})
