import { copyFile, mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { execute, NODE, SH } from '@hsmlab/ports/programs'
import { bin } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { withProvider } from '../support/terraform.ts'
import { hasTools, optionalTool, toolOf } from '../support/tools.ts'

/** The provider waits for keys and their policies to propagate, as it must on AWS. */
const APPLY_MILLIS_MAX = 600_000

const prepare = async (t: ExecutionContext) => {
  const ready = await withProvider(t, 6, '--empty')
  if (ready === undefined || !hasTools(t, 'aws')) return undefined
  const { terraform, instance, surroundings } = ready
  const cwd = instance.file('terraform')
  await mkdir(cwd)
  const env = { ...instance.env, ...surroundings }
  const aws = async (...args: ReadonlyArray<string>): Promise<string> => {
    const where = ['--endpoint-url', instance.ready.endpoint, '--region', 'eu-west-1', '--output', 'text']
    const { status, text } = await run(toolOf(t, 'aws'), [...where, ...args], { env })
    t.is(status, 0, text)
    return text.trim()
  }
  return { terraform, instance, cwd, env, aws }
}

/** These lists must have nothing left over after a destroy. */
const LISTS = [
  ['cloudhsmv2', 'describe-clusters', '--query', "Clusters[?State!='DELETED']"],
  ['ec2', 'describe-vpcs', '--query', 'Vpcs[?!IsDefault]'],
  ['ec2', 'describe-instances', '--query', "Reservations[].Instances[?State.Name!='terminated'][]"],
  ['ec2', 'describe-volumes', '--query', 'Volumes'],
  ['ec2', 'describe-key-pairs', '--query', 'KeyPairs'],
  ['iam', 'list-roles', '--query', "Roles[?RoleName=='hsm-client']"],
  ['iam', 'list-instance-profiles', '--query', 'InstanceProfiles'],
  ['kms', 'list-aliases', '--query', "Aliases[?AliasName=='alias/data']"],
  ['logs', 'describe-log-groups', '--log-group-name-prefix', '/signing', '--query', 'logGroups'],
  ['s3api', 'list-buckets', '--query', 'Buckets'],
  ['cloudtrail', 'describe-trails', '--query', 'trailList'],
]

test('provider 6 applies a cluster and its related resources in eu-west-1, finds no drift, and destroys them', async (t) => {
  t.timeout(3 * APPLY_MILLIS_MAX)
  const prepared = await prepare(t)
  if (prepared === undefined) return
  const { terraform, instance, cwd, env, aws } = prepared
  await copyFile(join(root, 'test/terraform/beside-a-cluster.tf'), join(cwd, 'main.tf'))
  const does = async (shows: RegExp, ...args: ReadonlyArray<string>): Promise<void> =>
    void t.regex((await execute(terraform, args, { cwd, env, timeout: APPLY_MILLIS_MAX })).stdout, shows)
  await does(/hashicorp\/aws v6\./, 'init')
  await does(/Apply complete! Resources: 25 added/, 'apply', '-auto-approve')
  await does(/No changes\./, 'plan')
  t.like((await instance.status()).clusters, [{ hsms: [{ availabilityZone: 'eu-west-1a', state: 'ACTIVE' }] }])
  for (const args of LISTS) t.not(await aws(...args), '', args.join(' '))
  await does(/Destroy complete! Resources: 25 destroyed/, 'destroy', '-auto-approve')
  for (const args of LISTS) t.is(await aws(...args), '', args.join(' '))
  t.is((await instance.hsmlab('replay', '--verify')).status, 0)
})

const BUCKET = `
provider "aws" { region = "eu-west-1" }
variable "tags" { type = map(string) }
resource "aws_s3_bucket" "one" {
  bucket = "tagged"
  tags   = var.tags
}
`

/** Mounts the test's files over the machine's for one shell, so that no DNS server is queried. */
const WITH_HOSTS = `
mount --bind hosts /etc/hosts && mount --bind /dev/null /etc/resolv.conf && eval "$("$1" "$2" env)" && "$3" init >/dev/null &&
  echo "$AWS_ENDPOINT_URL_S3_CONTROL" && "$3" apply -auto-approve -var 'tags={a="1",b="2"}' &&
  "$3" apply -auto-approve -var 'tags={b="3"}' && "$3" plan -var 'tags={b="3"}'`

for (const [how, names, expectedOutput] of [
  ['knows', '000000000000.localhost', /^http:\/\/localhost:\d+$/m],
  ['does not know', '', /^http:\/\/127\.0\.0\.1:\d+\/%25\//m],
] as const) {
  test(`provider 6 sets and changes the tags of a bucket on a machine that ${how} the account's host name`, async (t) => {
    t.timeout(2 * APPLY_MILLIS_MAX)
    if (optionalTool(t, 'root') === undefined || !hasTools(t, 'unshare', 'mount')) return
    const prepared = await prepare(t)
    if (prepared === undefined) return
    const { terraform, cwd, env, aws } = prepared
    await writeFile(join(cwd, 'main.tf'), BUCKET)
    await writeFile(join(cwd, 'hosts'), `127.0.0.1 localhost ${names}\n`)
    const args = ['--mount', '--propagation', 'private', SH, '-c', WITH_HOSTS, 'sh', NODE, bin('hsmlab'), terraform]
    const { text } = await run(toolOf(t, 'unshare'), args, { cwd, env, millisMax: APPLY_MILLIS_MAX })
    t.regex(text, expectedOutput)
    t.regex(text, /1 added[^]*1 changed[^]*No changes\./)
    t.is(await aws('s3api', 'get-bucket-tagging', '--bucket', 'tagged'), 'TAGSET\tb\t3')
  })
}
