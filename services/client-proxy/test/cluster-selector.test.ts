import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes, utf8Text } from '@hsmlab/base'
import { clientClusters } from '../src/client-clusters.ts'
import type { ClusterSelector } from '../src/cluster-selector.ts'
import {
  at,
  caOf,
  credentialsOf,
  fingerprintOf,
  idOf,
  libraryFile,
  right,
  scriptedRegion,
  settingsText,
} from './scripted-region.ts'

type Selection = Awaited<ReturnType<ClusterSelector['select']>>

/** The letters of the selected clusters, or the problem. `?` is a cluster that only its HSMs can name. */
const outline = (selection: Selection): string =>
  E.isLeft(selection)
    ? typeof selection.left === 'string'
      ? selection.left
      : selection.left.message
    : selection.right.map(({ client }) => client.clusterId()?.at(-1) ?? '?').join('')

const named = (letter: string) => ({ cluster_id: idOf(letter) })
const trusting = (...letters: ReadonlyArray<string>) => ({ hsm_ca_fingerprints: letters.map(fingerprintOf) })
const REMOTE = { credentials: undefined }
const CERTIFICATE = { client_cert_path: 'client.crt', client_key_path: 'client.key' }

/** The clusters a and b have the same CA, and b and c have a common address. The data folder is configured for c. */
const threeClusters = () => {
  const region = scriptedRegion()
  region.announce('a', ['10.0.1.10', '172.16.0.10'])
  region.announce('b', ['10.0.2.10', '10.0.3.10'], 'a')
  region.announce('c', ['10.0.3.10'])
  region.files.set('pkcs11', settingsText(named('c'))).set('c.crt', `${caOf('c')}\n`)
  return region
}

test('a Java provider gets the only cluster that fits its id, addresses and CA, and never a default', async (t) => {
  const { select } = threeClusters()
  for (const [cluster, expected, remote] of [
    [trusting('c', 'x'), /^c$/],
    [trusting('a'), /fits several clusters \(cluster-a+, cluster-b+\)/],
    [{ ...trusting('a', 'c'), ...at('10.0.3.10') }, /fits several clusters \(cluster-b+, cluster-c+\)/],
    [{ ...trusting('a'), ...named('b') }, /^b$/],
    [{ ...trusting('a'), ...at('10.0.2.10', '10.0.3.10') }, /^b$/],
    [{ ...trusting('a'), ...named('x'), ...at('10.0.2.10') }, /^b$/],
    [{ ...trusting('c'), ...at('10.0.8.10') }, /^c$/],
    [{ ...trusting('a'), hsm_addresses: ['192.0.2.1', '10.0.1.10'] }, /^a$/],
    [{ ...trusting('c'), hsm_addresses: ['192.0.2.1'] }, /No HSM of this hsmlab has the address 192/],
    [{ ...trusting('c'), ...named('x') }, /There is no cluster cluster-x/],
    [{ ...trusting('a'), ...named('a'), ...at('10.0.2.10') }, /id of cluster-a+, and the HSM addresses of cluster-b/],
    [{ ...trusting('x'), ...named('a') }, /did not sign/],
    [{ ...trusting('x'), ...named('a') }, /^a$/, REMOTE],
    [{ ...trusting('c'), ...named('a') }, /did not sign/, REMOTE],
  ] as const) {
    t.regex(
      outline(await select('pkcs11', { own: libraryFile('jce', cluster), remote })),
      expected,
      JSON.stringify(cluster),
    )
  }
  t.is(outline(await scriptedRegion().select('pkcs11', { own: libraryFile('jce', trusting('a')) })), '')
})

test("a program's file selects by id, then by address, and follows the data folder only if it names nothing", async (t) => {
  const { select } = threeClusters()
  for (const [own, expected] of [
    [libraryFile('pkcs11', { ...named('a'), ...at('10.0.2.10') }), /^a$/],
    [libraryFile('pkcs11', at('10.0.2.10')), /^b$/],
    [libraryFile('pkcs11', at('10.0.3.10')), /several clusters .* configure-pkcs11 --cluster-id ID/],
    [libraryFile('pkcs11', at('10.0.8.10')), /10\.0\.8\.10 fits none of the clusters/],
    [libraryFile('pkcs11', at('192.0.2.1')), /fits none of the clusters/],
    [libraryFile('pkcs11', at('hsmlab')), /^c$/],
    [libraryFile('pkcs11'), /^c$/],
    [libraryFile('pkcs11', named('b'), named('a')), /^ba$/],
    [libraryFile('jce', named('b'), named('a')), /^b$/],
    [libraryFile('pkcs11', named('x')), /There is no cluster cluster-x/],
    [libraryFile('pkcs11', { servers: 1 }), /\/app\/etc\/own\.cfg/],
    [utf8Bytes('{'), /cloudhsm-pkcs11\.cfg/],
  ] as const) {
    t.regex(outline(await select('pkcs11', { own })), expected, utf8Text(own))
  }
})

test("the data folder's file selects by id, then by address, and then by CA", async (t) => {
  const { select, files } = threeClusters()
  const withCa = (address: string) => settingsText({ hsm_ca_file: 'c.crt', ...at(address) })
  for (const [text, expected] of [
    [settingsText(named('b'), { ...named('a'), ...at('10.0.2.10') }), /^ba$/],
    [withCa('10.0.2.10'), /^b$/],
    [withCa('10.0.3.10'), /^c$/],
    [withCa('10.0.8.10'), /^c$/],
    [withCa('192.0.2.1'), /^\?$/],
    [settingsText(at('10.0.2.10')), /^hsm_ca_file: customerCA.crt is missing/],
    [settingsText({ ...named('a'), ...CERTIFICATE }), /client.crt is missing/],
    ['{', /cloudhsm-cli\.cfg/],
  ] as const) {
    files.set('cli', text)
    t.regex(outline(await select('cli')), expected, text)
  }
})

test("the address of a removed HSM selects its cluster, until another cluster's HSM gets it", async (t) => {
  const { select, announce, clock, files } = threeClusters()
  const selections = async () => {
    await clock.advance(21)
    const plain = await select('pkcs11', { own: libraryFile('pkcs11', at('10.0.2.10')) })
    return (
      outline(plain) +
      outline(await select('pkcs11', { own: libraryFile('jce', { ...at('10.0.2.10'), ...trusting('a') }) }))
    )
  }
  t.is(await selections(), 'bb')
  announce('b', [], 'a')
  t.is(await selections(), 'bb')
  announce('a', ['10.0.2.10'])
  files.set('pkcs11', settingsText(named('b')))
  t.is(await selections(), 'aa')
})

test('the address of a deleted clone does not select its original', async (t) => {
  const { select, clusters } = threeClusters()
  const own = libraryFile('pkcs11', { ...at('10.0.2.10'), ca: caOf('a') })
  t.is(outline(await select('pkcs11', { own })), 'b')
  clusters.delete('b')
  t.regex(outline(await select('pkcs11', { own })), /There is no cluster cluster-b/)
})

test('a client that sends settings without CA certificates is told to install itself again', async (t) => {
  const { select } = threeClusters()
  const settings = settingsText(named('a'))
  for (const [tool, own] of [
    ['pkcs11', `${settings}\0pkcs11\0/own.cfg`],
    ['pkcs11', `${settings}\0jce\0/own.cfg`],
    ['cli', settings],
  ] as const) {
    for (const remote of [undefined, REMOTE])
      t.regex(outline(await select(tool, { own: utf8Bytes(own), remote })), /older protocol.*hsmlab install-client/)
  }
})

test('every kind of settings gets the same cluster for the same id, addresses and CA', async (t) => {
  for (const [names, ca, expected] of [
    [named('b'), 'a', /^b$/],
    [named('x'), 'a', /no cluster cluster-x/],
    [{ ...named('b'), ...at('10.0.3.10') }, 'a', /^b$/],
    [at('10.0.2.10'), 'a', /^b$/],
    [at('FD00:0:0:2:0:0:0:A'), 'a', /^b$/],
    [at('::ffff:a00:20a'), 'a', /^b$/],
    [at('192.0.2.1', '10.0.2.10'), 'a', /^b$/],
    [at('172.16.0.10'), 'a', /^a$/],
    [at('10.0.3.10'), 'a', /^b$/],
    [at('10.0.3.10'), 'c', /^c$/],
    [at('10.0.3.10'), 'ac', /several clusters \(cluster-b+, cluster-c+\)/],
    [at('10.0.3.10', '10.0.2.10'), 'ac', /^b$/],
    [at('10.0.1.10', '10.0.2.10'), 'a', /several clusters \(cluster-a+, cluster-b+\)/],
    [at('172.16.0.99'), 'c', /^c$/],
    [at('10.0.8.10'), 'a', /several clusters \(cluster-a+, cluster-b+\)/],
    [at('10.0.8.10'), 'x', /none of the clusters|did not sign/],
    [{}, 'c', /^c$/],
    [{}, 'a', /several clusters/],
  ] as const) {
    const { select, files } = threeClusters()
    const pem = ca.replaceAll(/./g, caOf)
    const cluster = { ...names, hsm_ca_file: '/ca.crt' }
    files
      .set('/ca.crt', pem)
      .set('cli', settingsText(cluster))
      .set('pkcs11', settingsText(named('a')))
    const sent = JSON.stringify({ hsm_ca_certificates: [pem], clusters: [{ cluster: names }] })
    const remote = { ...REMOTE, serverName: 'hsm-10-0-1-10' }
    const selections = {
      'data folder': await select('cli'),
      library: await select('pkcs11', { own: utf8Bytes(`${sent}\0dyn\0/own.cfg`) }),
      cli: await select('cli', { own: utf8Bytes(sent) }),
      'Java code': await select('pkcs11', { own: libraryFile('jce', { ...names, ...trusting(...ca.split('')) }) }),
      ...('servers' in names && { listener: await select('cli', { own: utf8Bytes(sent), remote }) }),
    }
    for (const [kind, selection] of Object.entries(selections))
      t.regex(outline(selection), expected, `${kind}: ${JSON.stringify(names)}, CA ${ca}`)
  }
})

test("only enabled HSM addresses count as configured, and none if a server is hsmlab's listener", async (t) => {
  const { select, files } = threeClusters()
  for (const [servers, expected, remote] of [
    [at('10.0.8.10', '172.16.0.99'), ['10.0.8.10', '172.16.0.99']],
    [{ servers: [{ hostname: '10.0.1.10', enable: false }, { hostname: '10.0.1.11' }] }, ['10.0.1.11']],
    [{ servers: [{ hostname: '10.0.1.10', listener: true }] }, []],
    [at('10.0.1.10', '10.0.9.9'), []],
    [at('172.16.1.10'), []],
    [at('10.0.1.10'), [], REMOTE],
    [{ ...at('hsmlab'), hsm_addresses: ['10.0.1.10'] }, ['10.0.1.10'], REMOTE],
  ] as const) {
    const [cluster] = right(
      await select('pkcs11', { own: libraryFile('pkcs11', { ...named('a'), ...servers }), remote }),
    )
    t.deepEqual(cluster?.addresses, expected, JSON.stringify(servers))
  }
  files.set('cli', settingsText({ ...named('a'), ...at('172.16.1.10') }, { ...named('b'), ...at('hsmlab') }))
  t.deepEqual(
    right(await select('cli')).map(({ addresses }) => addresses),
    [['172.16.1.10'], []],
  )
})

test("a program with its own file, or on the network, never gets the data folder's certificate", async (t) => {
  const { select, files } = threeClusters()
  files.set('pkcs11', settingsText({ ...named('c'), ...CERTIFICATE }))
  files
    .set('client.crt', 'of the folder')
    .set('/app/etc/own.cfg/../../client.crt', 'relative')
    .set('/own.crt', 'absolute')
    .set('C:\\own.crt', 'Windows')
  const own = (client_cert_path: string) => libraryFile('pkcs11', { ...CERTIFICATE, client_cert_path })
  for (const [preferences, certificates, whyNoCertificate] of [
    [{}, 'of the folder'],
    [{ own: libraryFile('pkcs11') }],
    [{ remote: REMOTE }],
    [{ remote: REMOTE, own: own('/own.crt') }],
    [{ remote: { credentials: credentialsOf('of TLS') } }, 'of TLS'],
    [{ own: own('client.crt') }, 'relative'],
    [{ own: own('/own.crt') }, 'absolute'],
    [{ own: own('C:\\own.crt') }, 'Windows'],
    [{ own: own('/other.crt') }, undefined, '/other.crt is missing'],
  ] as const) {
    t.like(right(await select('pkcs11', preferences)), [{ certificates, whyNoCertificate }])
  }
})

test('a library gets the options of its file and of its kind', async (t) => {
  const { select } = threeClusters()
  for (const [tool, isJce, isOpenSsl] of [
    ['pkcs11', false, false],
    ['jce', true, false],
    ['dyn', false, true],
    ['openssl-provider', false, true],
    ['ksp', false, false],
  ] as const) {
    const own = libraryFile(tool, { options: { disable_key_availability_check: true } })
    t.like(right(await select('pkcs11', { own })), [
      { tool, library: { isJce, isOpenSsl, copyObject: isJce, keyAvailabilityCheck: false } },
    ])
  }
})

test('an entry without an id or address sets the options of the default cluster, and its mistakes are logged once', async (t) => {
  const { select, files, announce, env } = scriptedRegion()
  announce('a', [])
  files
    .set('client.crt', 'own')
    .set('cli', settingsText({ ...CERTIFICATE, options: { disable_key_availability_check: true, colour: 1 } }))
  for (const selection of [await select('cli'), await select('cli')])
    t.like(right(selection), [{ certificates: 'own', library: { keyAvailabilityCheck: false } }])
  t.is(env.logger.lines.filter(({ message }) => message.includes('colour')).length, 1)
})

test('the retry mode of each kind of file selects the client', async (t) => {
  const { select, files, announce } = scriptedRegion()
  announce('a', [])
  const off = { options: { default_retry_mode: 'off' } }
  files.set('cli', settingsText(off, { ...off, ...named('a') }))
  const selections = [
    await select('pkcs11'),
    await select('cli'),
    await select('pkcs11', { own: libraryFile('pkcs11', off) }),
  ]
  const clients = selections.flatMap(right).map(({ client }) => client)
  t.deepEqual(
    clients.map((client) => clients.indexOf(client)),
    [0, 1, 1, 1],
  )
})

test("an empty file in the data folder means the default cluster, and a damaged one does not affect a program's own", async (t) => {
  const { select, files, announce } = scriptedRegion()
  announce('a', [])
  files.set('cli', '{}').set('pkcs11', '{')
  t.is(outline(await select('cli', { note: () => t.fail('one cluster needs no hint') })), 'a')
  t.is(outline(await select('pkcs11', { own: libraryFile('pkcs11') })), 'a')
})

for (const [first, second, expected] of [
  ['active', 'active', 'a'],
  ['new', 'active', 'b'],
  ['new', 'new', 'a'],
  ['unreachable', 'active', 'a'],
] as const) {
  test(`the default cluster is ${expected} if a is ${first} and b is ${second}`, async (t) => {
    const { select, addCluster } = scriptedRegion()
    addCluster('a', ['10.0.1.10'], first === 'new' ? 'unactivated-admin' : 'admin').cut = first === 'unreachable'
    addCluster('b', ['10.0.2.10'], second === 'new' ? 'unactivated-admin' : 'admin')
    const notes: string[] = []
    const note = (text: string): void => void notes.push(text)
    t.is(outline(await select('cli', { note, wanted: idOf('b') })), 'b')
    t.deepEqual(notes, [])
    t.is(outline(await select('cli', { note })), expected)
    t.true(notes.join().endsWith(`configure-cli --cluster-id ID. Until then ${idOf(expected)} is used.`))
  })
}

test('each tool is reported with the clusters of its own file, and a library without one follows PKCS#11', async (t) => {
  const { env, select, files } = threeClusters()
  const report = async () =>
    (await clientClusters(env, { select })).map(
      ({ tool, clusterIds }) => `${tool} ${clusterIds.map((id) => id.at(-1)).join('')}`,
    )
  t.deepEqual(await report(), ['pkcs11 c', 'cli a', 'jce c', 'dyn c', 'openssl-provider c', 'ksp c'])
  files
    .set('cli', settingsText(named('b'), named('a')))
    .set('jce', settingsText(named('b')))
    .set('dyn', '{')
  t.deepEqual(await report(), ['pkcs11 c', 'cli ba', 'jce b', 'dyn ', 'openssl-provider c', 'ksp c'])
})
