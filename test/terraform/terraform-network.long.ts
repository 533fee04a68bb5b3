import { copyFile, mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { withTerraform } from '../support/terraform.ts'

test('Terraform applies an ordinary network, finds no drift, changes tags, destroys it, and applies it again', async (t) => {
  const ready = await withTerraform(t, '--empty')
  if (ready === undefined) return
  const { terraform, instance, surroundings } = ready
  const cwd = join(instance.data, 'network')
  await mkdir(cwd)
  await copyFile(join(root, 'test/terraform/ordinary-network.tf'), join(cwd, 'main.tf'))
  const env = { ...instance.env, ...surroundings }
  const does = async (shows: RegExp, ...args: ReadonlyArray<string>): Promise<string> => {
    const { status, text } = await run(terraform, args, { cwd, env })
    t.is(status, 0, text)
    t.regex(text, shows)
    return text
  }
  const apply = (shows: RegExp, ...more: ReadonlyArray<string>) => does(shows, 'apply', '-auto-approve', ...more)
  /** Exit status 2 would mean drift. */
  const isSame = (...more: ReadonlyArray<string>) => does(/No changes\./, 'plan', '-detailed-exitcode', ...more)
  const later = ['-var', 'stage=production'] as const

  await does(/successfully initialized/, 'init')
  const applied = await apply(/21 added, 0 changed, 0 destroyed/)
  t.regex(applied, /seen = \[\s+"000000000000",\s+"us-east-1",\s+3,\s+\]/)
  await isSame()
  await apply(/0 added, 4 changed, 0 destroyed/, ...later)
  await isSame(...later)

  const vpcId = (await run(terraform, ['output', '-raw', 'vpc'], { cwd, env })).text
  await does(/Successfully removed 1/, 'state', 'rm', 'aws_vpc.hsm')
  await does(/Import successful/, 'import', ...later, 'aws_vpc.hsm', vpcId)
  await isSame(...later)

  await does(/21 destroyed/, 'destroy', '-auto-approve')
  await apply(/21 added, 0 changed, 0 destroyed/)
})
