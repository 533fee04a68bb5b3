import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import test, { type ExecutionContext } from 'ava'
import type { Browser } from 'playwright-core'
import { openBrowser } from '../console/browser.ts'
import { bucketWith, keysIn, s3At } from '../s3/sdk.ts'
import { makeHome } from '../support/instance.ts'
import { sendRaw, signedFor } from '../support/raw-aws.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { requireTool } from '../support/tools.ts'

/** The options of `fetch` that can be passed into a page. */
type PageRequest = Pick<RequestInit, 'method' | 'mode' | 'referrerPolicy'> &
  Readonly<{ body?: string; headers?: Record<string, string> }>

const instance = shareInstance(test, { args: ['--empty', '--allow-origin', 'http://Allowed.test:*/'] })

const ends: Array<() => unknown> = []
test.after.always(async () => {
  for (const end of ends.toReversed()) await end()
})
let browser: Promise<Browser> | undefined

const site = createServer((_, answer) => answer.writeHead(200, { 'content-type': 'text/html' }).end('<body>'))
test.before(() => once(site.listen(0, '127.0.0.1').unref(), 'listening'))

/** The query of a presigned URL, which a page can write without any secret. */
const presigned = (service: string): string => {
  const { 'x-amz-date': date = '' } = signedFor(service)
  return new URLSearchParams({
    'X-Amz-Algorithm': 'AWS4-HMAC-SHA256',
    'X-Amz-Credential': `000000000000/${date.slice(0, 8)}/us-east-1/${service}/aws4_request`,
    'X-Amz-Date': date,
    'X-Amz-Expires': '600',
    'X-Amz-SignedHeaders': 'host',
    'X-Amz-Signature': '0'.repeat(64),
  }).toString()
}

const LIST_KEYS = {
  method: 'POST',
  headers: {
    ...signedFor('kms'),
    'x-amz-target': 'TrentService.ListKeys',
    'content-type': 'application/x-amz-json-1.1',
  },
  body: '{}',
}

/** Opens Chromium on a page of the host `name`, and creates a bucket with the object `doc`. All `.test` hosts resolve to loopback. */
const visit = async (t: ExecutionContext, name: string) => {
  const path = requireTool(t, 'chromium')
  if (path === undefined) return undefined
  const { endpoint } = (await instance()).ready
  browser ??= openBrowser(
    { teardown: (end) => void ends.push(end) },
    path,
    '--host-resolver-rules=MAP *.test 127.0.0.1',
  )
  const page = await (await browser).newPage()
  t.teardown(() => page.close())
  const origin = `http://${name}:${(site.address() as AddressInfo).port}`
  await page.goto(origin)
  const s3 = s3At(endpoint)
  const Bucket = await bucketWith(s3, 'doc')
  /** The part of a response that the page is allowed to read. */
  const read = (url: string, init: PageRequest = {}): Promise<string> =>
    page.evaluate(
      ([to, how]) => fetch(to, how).then(async (answer) => `${answer.status} ${await answer.text()}`, String),
      [url, init] as const,
    )
  const deleteDoc = (init: PageRequest = {}) =>
    read(`${endpoint}/${Bucket}?delete&${presigned('s3')}`, {
      method: 'POST',
      body: '<Delete><Object><Key>doc</Key></Object></Delete>',
      ...init,
    })
  return { page, origin, endpoint, s3, Bucket, read, deleteDoc, doc: `/${Bucket}/doc?${presigned('s3')}` }
}

test.serial('a page of another origin can neither delete nor read, and the log has the reason', async (t) => {
  const at = await visit(t, 'localhost')
  if (at === undefined) return
  await at.deleteDoc()
  await at.deleteDoc({ mode: 'no-cors', referrerPolicy: 'no-referrer' })
  t.deepEqual(await keysIn(at.s3, at.Bucket), ['doc'])
  await at.s3.putObject({ Bucket: at.Bucket, Key: 'doc', Body: 'secret = 1', ContentType: 'text/javascript' })
  await t.throwsAsync(at.page.addScriptTag({ url: `${at.endpoint}${at.doc}` }))
  t.regex(await at.read(at.endpoint, LIST_KEYS), /Failed to fetch/)
  t.true((await (await instance()).hsmlab('logs')).text.includes(`--allow-origin ${at.origin}`))
})

test.serial('a link can open an S3 object, but cannot call another service', async (t) => {
  const at = await visit(t, 'localhost')
  if (at === undefined) return
  const follow = async (path: string): Promise<string> => {
    await at.page.goto(at.origin)
    await at.page.setContent(`<a href="${at.endpoint}${path}">link</a>`)
    const [answer] = await Promise.all([at.page.waitForNavigation(), at.page.click('a')])
    return `${answer?.status()} ${await answer?.text()}`
  }
  const sts = '/?Action=AssumeRoleWithWebIdentity&Version=2011-06-15'
  t.regex(await follow(sts), /^403 hsmlab does not answer web pages of http:\/\/localhost/)
  await at.s3.putObject({ Bucket: at.Bucket, Key: 'doc', Body: 'text', ContentType: 'text/plain' })
  t.is(await follow(at.doc), '200 text')
})

test.serial('a page that rebinds its host name to the endpoint cannot call KMS, S3 or the status pages', async (t) => {
  const at = await visit(t, 'stranger.test')
  if (at === undefined) return
  const rebound = at.endpoint.replace('127.0.0.1', 'stranger.test')
  await at.page.goto(rebound)
  const refused = /^403 hsmlab answers browsers at localhost and at IP addresses, not at http:\/\/stranger.test/
  t.regex(await at.read('/', LIST_KEYS), refused)
  for (const path of [at.doc, '/health', '/metrics']) {
    t.regex(await at.read(path, { referrerPolicy: 'no-referrer' }), refused, path)
  }
})

test.serial("a bucket's CORS rule admits a page only for that bucket and the listed methods", async (t) => {
  const at = await visit(t, 'localhost')
  if (at === undefined) return
  const { s3, Bucket, endpoint } = at
  const CORSRules = [{ AllowedOrigins: [at.origin], AllowedMethods: ['GET', 'PUT'], AllowedHeaders: ['*'] }]
  await s3.putBucketCors({ Bucket, CORSConfiguration: { CORSRules } })
  t.is(await at.read(`${endpoint}${at.doc}`, { method: 'PUT', body: 'new' }), '200 ')
  t.is(await at.read(`${endpoint}${at.doc}`), '200 new')
  await at.deleteDoc()
  const headers = { 'x-amz-copy-source': `${await bucketWith(s3, 'private')}/private` }
  await at.read(`${endpoint}/${Bucket}/copy?${presigned('s3')}`, { method: 'PUT', headers })
  t.deepEqual(await keysIn(s3, Bucket), ['doc'])
})

test.serial('--allow-origin lets a page call every service, and allows its host name', async (t) => {
  const at = await visit(t, 'allowed.test')
  if (at === undefined) return
  t.regex(await at.read(at.endpoint, LIST_KEYS), /^200 .*"Keys"/)
  t.regex(await at.deleteDoc(), /^200 .*<Deleted>/s)
  t.is((await at.page.goto(`${at.endpoint.replace('127.0.0.1', 'allowed.test')}/metrics`))?.status(), 200)
})

test('clients other than browsers can use any host name for the endpoint', async (t) => {
  const { endpoint } = (await instance()).ready
  const agents = [
    { 'user-agent': 'curl/8.5.0' },
    { 'user-agent': 'node', 'sec-fetch-mode': 'cors', 'accept-language': '*' },
    { 'user-agent': 'Mozilla/5.0 (Windows NT 10.0; Microsoft Windows 10.0.19045; en-US) PowerShell/7.4.0' },
  ]
  for (const agent of agents) {
    const headers = { ...agent, host: 'hsmlab.example:4580' }
    t.like(await sendRaw(endpoint, { method: 'GET', path: '/metrics', headers }), { status: 200 })
    const call = { ...LIST_KEYS, path: '/', headers: { ...LIST_KEYS.headers, ...headers } }
    t.like(await sendRaw(endpoint, call), { status: 200 })
  }
})

test('an invalid origin is refused, and the error shows the expected format', async (t) => {
  const { status, text } = await (await makeHome(t)).hsmlab('up', '--allow-origin', 'localhost:3000')
  t.is(status, 2)
  t.regex(text, /An origin such as http:\/\/localhost:3000/)
})
