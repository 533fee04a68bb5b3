import { copyFile, mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { freePorts } from '../support/free-ports.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { withTerraform } from '../support/terraform.ts'
import { requireTool } from '../support/tools.ts'

/** The provider waits about two minutes for a database and its snapshot, and a busy machine needs another to start it. */
const APPLY_MILLIS_MAX = 600_000

test('Terraform creates RDS and Redshift databases with subnet groups and snapshots, finds no drift, and destroys them', async (t) => {
  if (requireTool(t, 'postgres') === undefined) return
  const ready = await withTerraform(t, '--empty')
  if (ready === undefined) return
  const { terraform, instance, surroundings } = ready
  const cwd = join(instance.data, 'database')
  await mkdir(cwd)
  await copyFile(join(root, 'test/terraform/database.tf'), join(cwd, 'main.tf'))
  const [port] = await freePorts(1)
  const variables = { TF_VAR_endpoint: instance.ready.endpoint, TF_VAR_port: String(port) }
  const env = { ...instance.env, ...surroundings, ...variables }
  const does = async (wanted: number, shows: RegExp, ...args: ReadonlyArray<string>): Promise<void> => {
    const { status, text } = await run(terraform, args, { cwd, env, millisMax: APPLY_MILLIS_MAX })
    t.is(status, wanted, text)
    t.regex(text, shows)
  }
  await does(0, /successfully initialized/, 'init')
  await does(0, /7 added, 0 changed, 0 destroyed/, 'apply', '-auto-approve')
  // Exit status 2 would mean drift.
  await does(0, /No changes\./, 'plan', '-detailed-exitcode')
  await does(0, /7 destroyed/, 'destroy', '-auto-approve')
})
