import test from 'ava'
import { followPage } from '../support/page.ts'
import { withTerraform } from '../support/terraform.ts'
import { requireTool } from '../support/tools.ts'

/** The provider waits half a minute before it polls a cluster or an HSM, and the manual's example waits four times. */
const PAGE_MILLIS_MAX = 600_000

test('Terraform creates a cluster with an HSM that can sign, and destroys both', async (t) => {
  const [ready, aws] = [await withTerraform(t, '--empty', '--strict'), requireTool(t, 'aws')]
  if (ready === undefined || aws === undefined) return
  const exports = Object.entries(ready.surroundings).map(([name, value]) => `export ${name}='${value}'`)
  const preparation = [...exports, `aws() { '${aws}' "$@"; }`].join('\n')
  await followPage(t, ready.instance, 'terraform', {
    tools: ['openssl', 'pkcs11-tool'],
    preparation,
    millisMax: PAGE_MILLIS_MAX,
  })
})
