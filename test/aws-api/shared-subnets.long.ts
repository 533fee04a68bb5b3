import { dirname } from 'node:path'
import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { followText, sectionOf } from '../support/page.ts'
import { read } from '../support/repository.ts'
import { findTool } from '../support/tools.ts'

test("with the guide's commands, a guest account reaches the HSMs until its rule is revoked", async (t) => {
  const instance = await startInstance(t, { permanent: true })
  t.teardown(() => instance.hsmlab('down'))
  const recipe = sectionOf(read('docs/aws/clusters.md'), 'Share the subnets with another account')
  await followText(t, { ...instance, data: instance.folder }, 'share', recipe.replace('--detach', '$& --port 0'), {
    tools: ['aws'],
    preparation: `PATH='${dirname(findTool('aws') ?? '/')}':$PATH`,
    millisMax: 400_000,
    checks: `$ eval "$(hsmlab env)"
$ guest cloudhsmv2 describe-clusters --query 'length(Clusters)'
0
$ owner ec2 revoke-security-group-ingress --group-id $(show SecurityGroup) --protocol tcp --port 2223-2225 --source-group $group --group-owner 111122223333
$ ! cloudhsm-cli user list`,
  })
})
