import { copyFile, mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { sdkFor } from '../ebs/sdk.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { withProvider } from '../support/terraform.ts'

for (const version of [5, 6] as const)
  test(`provider ${version} creates client instances with key pair, rules and log group, updates them in place, and destroys everything`, async (t) => {
    const ready = await withProvider(t, version, '--empty')
    const client = ready && sdkFor(t, ready.instance.ready.endpoint)
    if (ready === undefined || client === undefined) return
    const { terraform, instance, surroundings } = ready
    const cwd = join(instance.data, 'client')
    await mkdir(cwd)
    await copyFile(join(root, 'test/terraform/client-instance.tf'), join(cwd, 'main.tf'))
    const env = { ...instance.env, ...surroundings }
    const does = async (shows: RegExp, ...args: ReadonlyArray<string>): Promise<void> => {
      const { status, text } = await run(terraform, args, { cwd, env })
      t.is(status, 0, text)
      t.regex(text, shows)
    }
    const later = ['-var', 'later=true']
    await does(/successfully initialized/, 'init')
    await does(/18 added, 0 changed, 0 destroyed/, 'apply', '-auto-approve')
    await does(/No changes\./, 'plan', '-detailed-exitcode')
    await does(/0 added, 8 changed, 0 destroyed/, 'apply', '-auto-approve', ...later)
    await does(/No changes\./, 'plan', '-detailed-exitcode', ...later)
    await does(/18 destroyed/, 'destroy', '-auto-approve', ...later)

    const ec2 = client('EC2')
    for (const list of ['Volumes', 'KeyPairs', 'NetworkInterfaces', 'Addresses']) {
      t.deepEqual((await ec2(`describe${list}`))[list], [], list)
    }
    t.deepEqual(await client('CloudWatchLogs')('describeLogGroups'), { logGroups: [] })
  })
