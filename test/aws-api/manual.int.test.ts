import { dirname } from 'node:path'
import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { followText, sectionOf } from '../support/page.ts'
import { read } from '../support/repository.ts'
import { findTool } from '../support/tools.ts'

test("the first commands of the manual's chapter on AWS services print what it shows", async (t) => {
  const instance = await startInstance(t, { permanent: true })
  t.teardown(() => instance.hsmlab('down'))
  const text = [
    read('docs/aws/README.md').replace('--detach', '$& --port 0 --console-port 0'),
    sectionOf(read('docs/aws/cloudtrail.md'), 'Look up events'),
    sectionOf(read('docs/aws/s3.md'), 'Encrypt with KMS'),
  ]
  t.false(text.includes(''))
  await followText(t, { ...instance, data: instance.folder }, 'aws', text.join('\n'), {
    tools: ['aws'],
    preparation: `PATH='${dirname(findTool('aws') ?? '/')}':$PATH\nhsmlab down`,
  })
})
