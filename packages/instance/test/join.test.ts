import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import { readAddress } from '../src/addresses/join-address.ts'
import { serviceTitled } from '../src/hosts/members.ts'
import { fits } from '../src/hosts/refusals.ts'
import { fileReceiver } from '../src/hosts/service-files.ts'
import { readToken, tokenText } from '../src/hosts/token.ts'
import { issuedAt, joinedSecret, type Roster } from '../src/link/roster.ts'
import { boundUrl, movedEndpoint, publishedAt } from '../src/runtime/endpoint-address.ts'
import { controller } from '../src/services/controller.ts'

const tokenAt = (host: string) => ({
  operator: { host, port: 4582, fingerprint: 'f'.repeat(22) },
  secret: 's'.repeat(22),
})

test('a token is a single shell word, and is parsed despite spaces and line breaks from copying', (t) => {
  for (const host of ['10.0.0.1', 'lab.example.com', 'fd00::1']) {
    const text = tokenText(tokenAt(host))
    t.regex(text, /^[\w.-]+$/)
    t.deepEqual(readToken(` ${text.slice(0, 30)}\r\n${text.slice(30)}\n`), E.right(tokenAt(host)))
  }
})

test('a token that is truncated at any length is refused', (t) => {
  const text = tokenText(tokenAt('10.0.0.1'))
  for (let length = 0; length < text.length; length += 1) t.true(E.isLeft(readToken(text.slice(0, length))))
})

test('a join address must be a valid host and port, and not a wildcard', (t) => {
  t.deepEqual(readAddress('lab:99'), { host: 'lab', port: 99 })
  t.deepEqual(readAddress('[fd00::1]'), { host: 'fd00::1', port: undefined })
  for (const text of ['0.0.0.0', '[::]:4582', 'lab:65536', 'http://lab', '']) t.is(readAddress(text), undefined, text)
})

test('clock skew of up to one minute is accepted in either direction', (t) => {
  const at = (seconds: number) =>
    fits({ purpose: 'join', title: '', secret: '', run: '', version: '1', nowMicros: seconds * 1e6 }, '1', 1000e6)
  t.true(E.isRight(at(1060)) && E.isRight(at(940)))
  for (const [seconds, text] of [
    [1061, /is 61 s ahead of/],
    [400, /is 600 s behind/],
  ] as const) {
    const refused = at(seconds)
    t.like(refused, { left: { code: 'ClockOff' } })
    t.regex(E.isLeft(refused) ? refused.left.message : '', text)
  }
})

test('a title identifies its service', (t) => {
  t.like(serviceTitled('hsm-node-eu-west-1b'), { name: 'hsm-node', zone: 'eu-west-1b' })
  t.like(serviceTitled('client-proxy-12'), { name: 'client-proxy' })
  t.is(serviceTitled('controller-2'), undefined)
})

test('a joining host accepts no file outside the folders of its service', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-join-'))
  t.teardown(() => rmSync(folder, { recursive: true, force: true }))
  const { take } = fileReceiver(join(folder, 'data'), controller)
  await take({ path: 'controller', mode: 0o700 })
  for (const path of ['controller/../../file', join(folder, 'file'), 'controllers', 'keys']) {
    await t.throwsAsync(take({ path, mode: 0o600, bytes: toBase64(Uint8Array.of(1)) }), {
      message: /not a file of this/,
    })
  }
  t.false(existsSync(join(folder, 'file')))
})

test('other hosts get an address on which the AWS endpoint listens, and whether it is a loopback address', (t) => {
  const at = (url: string, bound: string | undefined, host: string) => publishedAt(boundUrl(url, bound), host)
  const local = 'http://127.0.0.1:4580'
  t.deepEqual(at(local, undefined, '192.0.2.1'), { endpoint: local, loopbackOf: '192.0.2.1' })
  t.deepEqual(at(local, undefined, '127.0.0.1'), { endpoint: local })
  t.deepEqual(at(local, '0.0.0.0', '192.0.2.1'), { endpoint: 'http://192.0.2.1:4580' })
  t.deepEqual(at('http://[::1]:99', '::', 'fd00::1'), { endpoint: 'http://[fd00::1]:99' })
  t.deepEqual(at('http://192.0.2.7:99', '192.0.2.7', '192.0.2.1'), { endpoint: 'http://192.0.2.7:99' })
  const moved = (address: string, endpoint: string) =>
    movedEndpoint({ joined: [{ title: 'region', secretHash: '', address, endpoint }] }, 'first')
  t.deepEqual(moved('192.0.2.2', 'http://0.0.0.0:99'), { endpoint: 'http://192.0.2.2:99' })
  t.deepEqual(moved('127.0.0.1', 'http://0.0.0.0:99'), { endpoint: 'http://first:99' })
  t.deepEqual(moved('192.0.2.2', local), { endpoint: local, loopbackOf: '192.0.2.2' })
})

test("a secret's time of issue verifies only with the issuing operator and the same title", (t) => {
  const roster: Roster = {
    certificate: '',
    privateKey: 'one',
    port: 0,
    joined: [],
    invitations: [],
    forgotten: [],
    proxies: 1,
  }
  const secret = joinedSecret(roster, 'region', 1234)
  t.is(issuedAt(roster, 'region', secret), 1234)
  t.is(issuedAt(roster, 'controller', secret), undefined)
  t.is(issuedAt({ ...roster, privateKey: 'other' }, 'region', secret), undefined)
  for (const wrong of [secret.replace('1234', '1235'), '', 's'.repeat(22)])
    t.is(issuedAt(roster, 'region', wrong), undefined)
})
