import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { ADMIN } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { withTerraform } from '../support/terraform.ts'
import { requireTool } from '../support/tools.ts'

/** The short Terraform test. */

const KMS = `
provider "aws" {}

resource "aws_kms_key" "plain" {
  description             = "orders"
  enable_key_rotation     = true
  deletion_window_in_days = 7
  tags                    = { stage = "test" }
}

resource "aws_kms_alias" "plain" {
  name          = "alias/orders"
  target_key_id = aws_kms_key.plain.key_id
}

resource "aws_kms_grant" "plain" {
  key_id            = aws_kms_key.plain.key_id
  grantee_principal = "arn:aws:iam::111122223333:root"
  operations        = ["Encrypt", "Decrypt"]
}

variable "cluster" {}
variable "anchor" {}
variable "is_connected" { default = false }

resource "aws_kms_custom_key_store" "hsm" {
  custom_key_store_name    = "orders"
  cloud_hsm_cluster_id     = var.cluster
  key_store_password       = "kmsPassword1"
  trust_anchor_certificate = file(var.anchor)
}

resource "aws_kms_key" "hsm" {
  count                    = var.is_connected ? 1 : 0
  custom_key_store_id      = aws_kms_custom_key_store.hsm.id
  deletion_window_in_days  = 7
}
`

test('Terraform creates keys, a key store and a key in it, and finds no drift', async (t) => {
  const prepared = await withTerraform(t)
  if (prepared === undefined) return
  const aws = requireTool(t, 'aws')
  if (aws === undefined) return
  const { terraform, instance, surroundings } = prepared
  const { data, env, ready } = instance
  await instance.cloudhsmCli(
    ADMIN,
    'user',
    'create',
    '--username',
    'kmsuser',
    '--role',
    'crypto-user',
    '--password',
    'kmsPassword1',
  )
  const cwd = join(data, 'terraform')
  await mkdir(cwd)
  await writeFile(join(cwd, 'main.tf'), KMS)
  const variables = { TF_VAR_cluster: ready.clusters[0]?.clusterId ?? '', TF_VAR_anchor: join(data, 'customerCA.crt') }
  const does = async (shows: RegExp, ...args: ReadonlyArray<string>): Promise<void> => {
    const { text } = await run(terraform, args, { cwd, env: { ...env, ...surroundings, ...variables } })
    t.regex(text, shows)
  }
  await does(/successfully initialized/, 'init')
  await does(/Apply complete! Resources: 4 added/, 'apply', '-auto-approve')
  await does(/No changes\./, 'plan')
  const kms = (...args: ReadonlyArray<string>) => run(aws, ['kms', ...args, '--output', 'text'], { env })
  const stores = await kms('describe-custom-key-stores', '--query', 'CustomKeyStores[0].CustomKeyStoreId')
  const store = stores.stdout.toString().trim()
  t.is((await kms('connect-custom-key-store', '--custom-key-store-id', store)).status, 0)
  const connected = ['-var', 'is_connected=true']
  await does(/Apply complete! Resources: 1 added/, 'apply', '-auto-approve', ...connected)
  await does(/No changes\./, 'plan', ...connected)
})
