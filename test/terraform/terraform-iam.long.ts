import { copyFile, mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { withProvider } from '../support/terraform.ts'

for (const version of [5, 6] as const) {
  test.serial(
    `provider ${version} creates roles, users, groups and policies, finds no drift, changes and destroys them`,
    async (t) => {
      const ready = await withProvider(t, version, '--empty')
      if (ready === undefined) return
      const { terraform, instance, surroundings } = ready
      const cwd = join(instance.data, 'configuration')
      await mkdir(cwd)
      await copyFile(join(root, 'test/terraform/iam.tf'), join(cwd, 'main.tf'))
      const env = { ...instance.env, ...surroundings }
      const does = async (wanted: number, shows: RegExp, ...args: ReadonlyArray<string>): Promise<void> => {
        const { status, text } = await run(terraform, args, { cwd, env })
        t.is(status, wanted, text)
        t.regex(text, shows)
      }
      await does(0, /successfully initialized/, 'init')
      await does(0, /15 added, 0 changed, 0 destroyed[^]*:role\/hsm\/client ci client client/, 'apply', '-auto-approve')
      // Exit status 2 would mean drift.
      await does(0, /No changes\./, 'plan', '-detailed-exitcode')
      await does(0, /0 added, 10 changed, 0 destroyed/, 'apply', '-auto-approve', '-var', 'stage=two')
      await does(0, /No changes\./, 'plan', '-detailed-exitcode', '-var', 'stage=two')
      await does(0, /15 destroyed/, 'destroy', '-auto-approve', '-var', 'stage=two')
      t.regex((await instance.hsmlab('replay')).text, /^iam {2}\d+ records\n?$(?!\n {2})/m)
    },
  )
}
