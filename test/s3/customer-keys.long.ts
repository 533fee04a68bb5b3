import test from 'ava'
import { followSection } from '../support/page.ts'
import { startInstance } from '../support/instance.ts'
import { requireTool } from '../support/tools.ts'

/** Checks the claims that the page makes below its commands. */
const CHECKS = `
$ ! aws s3 cp s3://vault/report -
…An error occurred (400)…
$ ! object_key vault/other | aws s3 cp s3://vault/report - --sse-c AES256 --sse-c-key fileb:///dev/stdin
…An error occurred (403)…
$ object_key vault/report > old.key
$ object_key vault/renamed | aws s3 cp s3://vault/report s3://vault/renamed \\
    --sse-c-copy-source AES256 --sse-c-copy-source-key fileb://old.key --sse-c AES256 --sse-c-key fileb:///dev/stdin
$ object_key vault/renamed | aws s3 cp s3://vault/renamed - --sse-c AES256 --sse-c-key fileb:///dev/stdin
a secret
$ hsmlab audit key sse-c-root
  user1  pkcs11-tool  sign  6 …
`

test('the AWS CLI uses SSE-C keys that the HSMs derive, as the manual shows', async (t) => {
  const aws = requireTool(t, 'aws')
  if (aws === undefined) return
  await followSection(
    t,
    await startInstance(t, { permanent: true }),
    'docs/aws/s3.md',
    'Keep an SSE-C key in the HSMs',
    {
      tools: ['pkcs11-tool'],
      preparation: `aws() { '${aws}' --endpoint-url "\${AWS_ENDPOINT_URL:?}" "$@"; }`,
      checks: CHECKS,
    },
  )
})
