import { copyFile, mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { withTerraform } from '../support/terraform.ts'

test('Terraform creates an instance with an encrypted volume and a snapshot, finds no drift, and destroys them', async (t) => {
  const ready = await withTerraform(t, '--empty')
  if (ready === undefined) return
  const { terraform, instance, surroundings } = ready
  const cwd = join(instance.data, 'volume')
  await mkdir(cwd)
  await copyFile(join(root, 'test/terraform/volume.tf'), join(cwd, 'main.tf'))
  const env = { ...instance.env, ...surroundings }
  const does = async (wanted: number, shows: RegExp, ...args: ReadonlyArray<string>): Promise<void> => {
    const { status, text } = await run(terraform, args, { cwd, env })
    t.is(status, wanted, text)
    t.regex(text, shows)
  }
  await does(0, /successfully initialized/, 'init')
  await does(0, /8 added, 0 changed, 0 destroyed/, 'apply', '-auto-approve')
  // Exit status 2 would mean drift.
  await does(0, /No changes\./, 'plan', '-detailed-exitcode')
  await does(0, /0 added, 1 changed, 0 destroyed/, 'apply', '-auto-approve', '-var', 'size=2')
  await does(0, /8 destroyed/, 'destroy', '-auto-approve', '-var', 'size=2')
})
