import test from 'ava'
import { awsRequestSigner } from '../../src/aws/index.ts'

/** From AWS's published test suite for Signature Version 4. */
const vanilla = {
  method: 'GET',
  path: '/',
  headers: { host: 'example.amazonaws.com', 'x-amz-date': '20150830T123600Z' },
  body: new Uint8Array(0),
  date: '20150830T123600Z',
  region: 'us-east-1',
  service: 'service',
  accessKeyId: 'AKIDEXAMPLE',
  secretAccessKey: 'wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY',
}

test("the signature matches AWS's test case get-vanilla", async (t) => {
  t.is(await awsRequestSigner(vanilla), '5fa00fa31553b73ebf1942676e86291e8372ff2a2260956d9b8aae1d763fbf31')
})

test("the signature matches AWS's test case get-vanilla-query-order-key-case", async (t) => {
  const signature = await awsRequestSigner({ ...vanilla, query: 'Param2=value2&Param1=value1' })
  t.is(signature, 'b97d918cfa904a5beff61c982a1b6f458b799221646efd99d3219ec94cdf2500')
})

test('a body that does not match its hash gets no signature', async (t) => {
  const headers = { ...vanilla.headers, 'x-amz-content-sha256': '0'.repeat(64) }
  t.is(await awsRequestSigner({ ...vanilla, headers }), '')
})
