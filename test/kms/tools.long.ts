import test from 'ava'
import { followSection } from '../support/page.ts'
import { startInstance } from '../support/instance.ts'
import { requireTool } from '../support/tools.ts'

const PAGE = 'docs/aws/kms.md'

test('the AWS CLI creates a key store, as the manual shows', async (t) => {
  const aws = requireTool(t, 'aws')
  if (aws === undefined) return
  const instance = await startInstance(t, { permanent: true })
  const preparation = `aws() { '${aws}' "$@"; }\nln -s "${instance.data}" .hsmlab`
  t.true(await followSection(t, instance, PAGE, 'Create a key store', { preparation }))
})
