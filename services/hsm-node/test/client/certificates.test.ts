import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { CertificateTemplate } from '@hsmlab/domain/hsm'
import { digests, right } from './key-steps.ts'
import { realCluster } from '../real-cluster.ts'

const text = (value: string) => toBase64(utf8Bytes(value))
const certificate = (name: string): CertificateTemplate => ({
  CKA_SUBJECT: text(`CN=${name}`),
  CKA_VALUE: text(`DER of ${name}`),
  CKA_LABEL: text(name),
})

test('any client can store, read, change and delete a certificate, with or without a login', async (t) => {
  const cluster = await realCluster()
  const { client, settled } = cluster
  const stranger = client.openApplication('stranger', { keyAvailabilityCheck: true })
  const user = await cluster.loggedIn()
  const created = right(await settled(user.createCertificate(certificate('web'))))
  t.like(created.attributes, {
    CKA_CLASS: 'CKO_CERTIFICATE',
    CKA_CERTIFICATE_TYPE: 0,
    CKA_TOKEN: true,
    CKA_PRIVATE: false,
    CKA_VALUE: text('DER of web'),
  })
  t.is(digests(cluster), 1)

  const found = right(await settled(stranger.findKeys({ attributes: { CKA_CLASS: 'CKO_CERTIFICATE' } })))
  t.like(found, [{ key: created, coverage: 'full', holders: 3 }])
  t.deepEqual(await settled(stranger.getKey(created.handle)), E.right(created))
  t.deepEqual(await settled(stranger.changeCertificate(created.handle, { CKA_ID: text('1') })), E.right(undefined))
  t.is(right(await settled(user.getKey(created.handle))).attributes.CKA_ID, text('1'))
  t.is(digests(cluster), 1)

  t.deepEqual(await settled(stranger.destroyKey(created.handle)), E.right(undefined))
  t.like(await settled(user.getKey(created.handle)), { left: { _tag: 'CKR_OBJECT_HANDLE_INVALID' } })
  t.is(digests(cluster), 1)
  await cluster.close()
})

test('a certificate survives a restart, and reaches an HSM that was offline', async (t) => {
  const cluster = await realCluster()
  const { clock, cut, hsms, settled } = cluster
  const user = await cluster.loggedIn()
  cut.add(2)
  await clock.advance(2000)
  const created = right(await settled(user.createCertificate(certificate('web'))))
  t.is(digests(cluster), 2)
  cut.clear()
  await clock.advance(6000)
  t.is(digests(cluster), 1)
  for (const zone of [0, 1, 2]) {
    await settled(hsms[zone]!.crash())
    await settled(cluster.open(zone))
  }
  await clock.advance(4000)
  t.deepEqual(await settled(user.getKey(created.handle)), E.right(created))
  t.is(digests(cluster), 1)
  await cluster.close()
})

test('a cluster stores up to sixty certificates of limited size, without reducing the key quota', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const user = await cluster.loggedIn()
  const long = { ...certificate('long'), CKA_VALUE: toBase64(new Uint8Array(32 * 1024 + 1)) }
  t.like(await settled(user.createCertificate(long)), { left: { _tag: 'CKR_ATTRIBUTE_VALUE_INVALID' } })
  for (let i = 0; i < 60; i += 1) right(await settled(user.createCertificate(certificate(`number ${i}`))))
  t.like(await settled(user.createCertificate(certificate('one too many'))), { left: { _tag: 'CKR_FUNCTION_FAILED' } })
  t.is(cluster.hsms[0]!.describe().keys, 0)
  t.is(digests(cluster), 1)
  await cluster.close()
})
