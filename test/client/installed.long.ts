import { cp, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import type { KeyHistory } from '@hsmlab/audit'
import { NODE, type Program } from '@hsmlab/ports/programs'
import { makeFolder, npm, pack } from '../install/installed.ts'
import { pathWith } from '../install/release-setup.ts'
import type { Arguments } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { launch, run } from '../support/run.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { hasTools, requireTool } from '../support/tools.ts'
import { auditCounts, referenceJobs, signsThrough, totalIn } from './guide-setup.ts'

/** Uses `hsmlab/client` from the packed package, outside the clone and without a C compiler on the PATH. */

const TSC = [
  join(root, 'node_modules/typescript/bin/tsc'),
  '--strict',
  '--module',
  'nodenext',
  '--target',
  'es2022',
  '--types',
  'node',
]

const VERIFIERS = ['jose@6.1.0', '@noble/curves@2.4.0', '@noble/hashes@2.4.0']

const owner = sharedOwner(test)
let cwd = ''

test.before(async (t) => {
  cwd = await makeFolder(owner)
  await writeFile(join(cwd, 'package.json'), '{}')
  const { path } = await pack(owner)
  await npm(['install', '--prefer-offline', path, '@types/node@26.6.13', ...VERIFIERS], cwd, {
    PATH: await pathWith(owner),
  })
  await cp(join(cwd, 'node_modules/hsmlab/examples/client'), cwd, { recursive: true })
  t.like(await run(NODE, [...TSC, 'sign.mts'], { cwd }), { status: 0, text: '' })
})

/** Starts the installed hsmlab in the project's folder, where programs find it without a variable. */
const start = async (t: ExecutionContext, PATH: string, ...upArgs: Arguments) => {
  const options = { cwd, env: { PATH, HOME: cwd } }
  const done = async (program: Program, ...args: Arguments): Promise<string> => {
    const { status, stdout, text } = await run(program, args, options)
    if (status !== 0) throw new Error(`${args.join(' ')}: ${text}`)
    return stdout.toString()
  }
  const hsmlab = (...args: Arguments): Promise<string> => done(NODE, 'node_modules/.bin/hsmlab', ...args)
  t.teardown(() => hsmlab('down').then(() => rm(join(cwd, '.hsmlab'), { recursive: true })))
  await hsmlab('up', '--detach', '--port', '0', ...upArgs)
  return { options, done, hsmlab }
}

for (const [name, args] of Object.entries({ 'in one process': [], 'over NATS': ['--nats', 'local'] })) {
  test.serial(`on the oldest Node, the example loses no signature with a zone ${name}`, async (t) => {
    const node = requireTool(t, 'oldest node')
    if (node === undefined || !hasTools(t, 'nats-server')) return
    const { options, hsmlab } = await start(t, await pathWith(t, 'nats-server'), ...args)
    const example = launch(node, ['sign.mjs', '--seconds', '600'], options)
    const total = await signsThrough(t, example, () => hsmlab('chaos', 'kill-az', 'us-east-1a'))
    auditCounts(t, JSON.parse(await hsmlab('audit', 'key', 'example', '--json')) as KeyHistory, total)
  })
}

const TYPED = `
const use = async (): Promise<client.Client> => {
  await using hsm = await client.connect({ username: 'user1', password: 'password1' })
  const key = await hsm.generateKey('AES-256')
  const plain: Buffer = await hsm.decrypt(key, 'AES-GCM', await hsm.encrypt(key, 'AES-GCM', 'order'))
  console.log(plain.toString())
  // @ts-expect-error
  void (() => hsm.generateKey('AES-257'))
  return hsm
}
use().then((closed) => closed.findKeys('any')).catch((error) => console.log(error instanceof client.HsmError && [error.code, error.lost].join()))
`

test.serial(
  'import and require have types, await using closes the client, and Node runs the example directly',
  async (t) => {
    const node = requireTool(t, 'oldest node')
    if (node === undefined) return
    const { done } = await start(t, await pathWith(t))
    await writeFile(join(cwd, 'typed.mts'), `import * as client from 'hsmlab/client'${TYPED}`)
    await writeFile(join(cwd, 'typed.cts'), `import client = require('hsmlab/client')${TYPED}`)
    await done(NODE, ...TSC, 'typed.mts', 'typed.cts')
    const expected = 'order\nCKR_CRYPTOKI_NOT_INITIALIZED,connection\n'
    for (const name of ['typed.mjs', 'typed.cjs']) t.is(await done(node, name), expected)
    t.is(await done(node, 'typed.mts'), expected)
    totalIn(t, await done(node, 'sign.mts', '--seconds', '0.3'))
  },
)

const JOBS = `import assert from 'node:assert/strict'
import { randomBytes, verify } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { keccak_256 } from '@noble/hashes/sha3.js'
import { jwtVerify } from 'jose'
import { hsm, open, seal, signFile, signJwt } from './jobs.mjs'
import * as edwards from './jobs-eddsa.mjs'

const ec = await hsm.generateKeyPair('P-256')
const ed = await edwards.hsm.generateKeyPair('Ed25519')
for (const [token, key] of [[await signJwt(ec.privateKey, { sub: 'a' }), ec.publicKey], [await edwards.signJwt(ed.privateKey, { sub: 'a' }), ed.publicKey]])
  console.log((await jwtVerify(token, key)).protectedHeader.alg)

const wallet = await hsm.generateKeyPair('secp256k1')
const point = wallet.publicKey.export({ type: 'spki', format: 'der' }).subarray(-65)
for (let count = 0; count < 32; count++) {
  const digest = keccak_256(randomBytes(8))
  const signature = await hsm.signDigest(wallet.privateKey, 'ECDSA', digest, { dsaEncoding: 'ieee-p1363' })
  assert.ok(secp256k1.verify(signature, digest, point, { prehash: false }))
}

const file = randomBytes(100 << 20)
writeFileSync('large', file)
assert.ok(verify('sha256', file, ec.publicKey, await signFile(ec.privateKey, 'large')))
console.log(String(await open(await seal('order'))))
`

for (const [name, args] of Object.entries({ 'in one process': [], 'over NATS': ['--nats', 'local'] })) {
  test.serial(`other libraries verify the tokens and signatures of the reference's examples ${name}`, async (t) => {
    if (!hasTools(t, 'nats-server')) return
    const { done, hsmlab } = await start(t, await pathWith(t, 'nats-server'), '--mode', 'NON_FIPS', ...args)
    const jobs = referenceJobs()
    const eddsa = jobs
      .replaceAll("'master'", "'other'")
      .replace("'ES256'", "'EdDSA'")
      .replace(/'ECDSA-SHA256'(.*), \{ dsaEncoding.*\}/, "'Ed25519'$1")
    for (const [file, text] of Object.entries({ 'jobs.mjs': jobs, 'jobs-eddsa.mjs': eddsa, 'use.mjs': JOBS }))
      await writeFile(join(cwd, file), text)
    t.is(await done(NODE, 'use.mjs'), 'ES256\nEdDSA\norder\n')
    t.regex(await hsmlab('audit', 'key', 'master'), /use\.mjs +decrypt +1 /)
  })
}

const KIT_TYPES = `import type { Client } from 'hsmlab/client'
import { type FaultRequest, type HsmError, startCluster } from 'hsmlab/testing'
const cluster = await startCluster()
export const client: Client = await cluster.login()
export const lost = (error: HsmError): 'call' | 'key' | 'login' | 'connection' | undefined => error.lost
// @ts-expect-error
export const isMisspelt = (error: HsmError) => error.lost === 'conection'
const planned: FaultRequest[] = [{ fault: 'kill-az', zone: cluster.region + 'a' }, { fault: 'lose-login' }]
for (const fault of planned) await cluster.inject(fault)
await cluster.inject({ fault: 'latency', places: ['us-east-1a'], millis: 5 })
// @ts-expect-error
await cluster.inject({ fault: 'kill-az', zoen: 'us-east-1a' })
`

test.serial(
  "the types of the kit and the client fit together, in a project that does not name Node's types",
  async (t) => {
    await writeFile(join(cwd, 'kit.mts'), KIT_TYPES)
    t.like(await run(NODE, [...TSC.slice(0, -2), '--noEmit', 'kit.mts'], { cwd }), { status: 0, text: '' })
  },
)
