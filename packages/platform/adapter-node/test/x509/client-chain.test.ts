import anyTest, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { CertificateRejection } from '@hsmlab/ports'
import { nodeCertificateVerifier as verifier } from '../../src/index.ts'
import { opensslFolder } from './openssl-ca.ts'

const test = (title: string, body: (t: ExecutionContext) => void): void =>
  anyTest(title, (t) => (openssl.isInstalled(t) ? body(t) : undefined))

const openssl = opensslFolder()
anyTest.after.always(() => openssl.close())

/** A time after the creation of all certificates in these tests. */
const now = (Date.now() + 3_600_000) * 1000
const YEAR = 365 * 86_400 * 1_000_000
const tagOf = (result: E.Either<CertificateRejection, void>) => (E.isLeft(result) ? result.left._tag : 'accepted')

const issue = (name: string, ca: string, extensions: string): string => {
  openssl.request(name)
  openssl.write(`${name}.ext`, extensions)
  return openssl.sign(name, ca, ['-extfile', `${name}.ext`])
}

test("a client is verified against its CA, with the intermediates in either the client's chain or the trust anchor", (t) => {
  const root = openssl.root('root')
  const stranger = openssl.root('stranger')
  const middle = openssl.intermediate('middle', 'root')
  const client = issue('client', 'middle', 'extendedKeyUsage=clientAuth')
  const verdict = (given: string, anchor: string, at = now) => tagOf(verifier.verifyClient(given, anchor, at))
  t.is(verdict(client, middle + root), 'accepted')
  t.is(verdict(client + middle, root), 'accepted')
  t.is(verdict(client + middle, middle + root), 'accepted')
  t.is(verdict(client, root), 'CertificateNotIssuedByNext')
  t.is(verdict(client + middle, stranger), 'CertificateNotIssuedByNext')
  t.is(verdict(client + middle + root, stranger), 'IntermediateSelfSigned')
  t.is(verdict(client, middle + root, now + 11 * YEAR), 'CertificateExpired')
  t.is(verdict(issue('server', 'root', 'extendedKeyUsage=serverAuth'), root), 'ExtensionConflict')
  t.is(verdict('', root), 'CertificateMalformed')
})

test('a trust anchor must be in order and end with a self-signed root', (t) => {
  const root = openssl.root('top')
  const middle = openssl.intermediate('below', 'top')
  const verdict = (anchor: string) => tagOf(verifier.verifyTrustAnchor(anchor, now))
  t.is(verdict(root), 'accepted')
  t.is(verdict(middle + root), 'accepted')
  t.is(verdict(middle), 'TrustAnchorNotSelfSigned')
  t.is(verdict(root + middle), 'CertificateNotIssuedByNext')
  t.is(verdict('no certificate'), 'CertificateMalformed')
})
