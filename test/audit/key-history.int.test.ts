import { cp, lstat, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import * as kms from '@aws-sdk/client-kms'
import test from 'ava'
import type { KeyHistory } from '@hsmlab/audit'
import { checkedClient } from '../kms/clients.ts'
import { actsIn, historyOf } from '../support/audit/key-history.ts'
import { followSection } from '../support/page.ts'
import { ADMIN, dataOf, makeHome, type Instance, startInstance, USER1, type Arguments } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { findTool, requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'

const shared = shareInstance(test)

const as = (t: Parameters<typeof checkedClient>[0], { ready }: Instance, accessKeyId = '000000000000') =>
  checkedClient(t, ready.endpoint, undefined, { accessKeyId })
const entryOf = (proof: string) => Buffer.from(/^extra (.*)$/m.exec(proof)?.[1] ?? '', 'base64').toString()
const Plaintext = Buffer.from('x')

type Bundle = { key: string; story: KeyHistory; proofs: Record<string, string> }

test.serial('the commands in docs/start/audit.md show and prove who used a key', async (t) => {
  await followSection(t, await startInstance(t), 'docs/start/audit.md', 'Who used this key?', {
    tools: ['aws', 'pkcs11-tool'],
    preparation: `PATH='${dirname(findTool('aws') ?? '/')}':$PATH`,
  })
})

test.serial(
  'the history of an HSM key lists its changes, shares, exports, uses and refusals under any of its names',
  async (t) => {
    const instance = await shared()
    const cli = async (...args: Arguments) => {
      const result = await instance.cloudhsmCli(USER1, ...args)
      t.is(result.status, 0, result.text)
      return result
    }
    const aes = (label: string, ...attributes: Arguments) =>
      cli(
        'key',
        'generate-symmetric',
        'aes',
        '--label',
        label,
        '--key-length-bytes',
        '32',
        '--attributes',
        ...attributes,
      )
    await instance.cloudhsmCli(
      ADMIN,
      'user',
      'create',
      '--username',
      'alice',
      '--role',
      'crypto-user',
      '--password',
      'password2',
    )
    const created = dataOf<{ key: { 'key-reference': string } }>(await aes('draft', 'id=0x0a1b', 'extractable=true'))
    await aes('kek', 'wrap=true')
    await cli('key', 'set-attribute', '--filter', 'attr.label=draft', '--name', 'label', '--value', '=final')
    const filter = `key-reference=${created.key['key-reference']}`
    await cli('key', 'share', '--filter', filter, '--username', 'alice', '--role', 'crypto-user')
    const wrap = (key: string, under: string) =>
      instance.cloudhsmCli(USER1, 'key', 'wrap', 'aes-pkcs5-pad', '--payload-filter', key, '--wrapping-filter', under)
    t.is((await wrap(filter, 'attr.label=kek')).status, 0)
    t.not((await wrap('attr.label=kek', filter)).status, 0)
    await cli('key', 'delete', '--filter', filter)

    const found = await historyOf(instance, '=final')
    t.deepEqual(
      actsIn(found),
      ['generated', 'changed', 'shared', 'exported', 'wrap', 'deleted'].map((what) => `user1 ${what}`),
    )
    const detail = (what: string) => found.lines.find((line) => line.what === what)?.detail ?? ''
    t.is(detail('changed'), 'CKA_LABEL from "draft" to "=final"')
    t.is(detail('shared'), 'with alice')
    t.regex(detail('exported'), /^wrapped under 0x[0-9a-f]{16} "kek"$/)
    t.regex(detail('wrap'), /^CKR_\w+: .+/)
    t.like(found.keys, [{ algorithm: 'AES-256', id: '0a1b', hsms: [], sharedWith: ['alice'] }])
    const handle = created.key['key-reference']
    for (const name of ['draft', '0x0A1B', handle, String(Number(handle))])
      t.deepEqual(await historyOf(instance, name), found, name)

    const kek = await historyOf(instance, 'kek')
    t.like(kek.dependants, [{ kind: 'wrapped key', name: `${handle} "=final"` }])
    t.like(kek.totals, [{ kind: 'use', by: 'user1', what: 'wrap', count: 1 }])
    t.regex((await instance.hsmlab('replay', '--key', 'kek')).text, /generated +by user1 +reference hsm-\w+\/\d+/)

    // Each reference points to the record of its own line.
    const opcodes = {
      generated: 'GENERATE_KEY',
      changed: 'MODIFY_OBJECT',
      shared: 'SHARE_OBJECT',
      exported: 'WRAP_KEY',
    }
    for (const [what, opcode] of Object.entries(opcodes)) {
      const { reference = '', atMicros } = found.lines.find((line) => line.what === what) ?? {}
      const { stdout } = await instance.hsmlab('audit', 'prove', reference)
      t.like(JSON.parse(entryOf(stdout.toString())), { opcode: `CN_${opcode}`, timeMicros: atMicros })
    }
  },
)

test.serial(
  'an ambiguous name is refused with the candidates, and an existing key takes precedence over a deleted key',
  async (t) => {
    const instance = await shared()
    const generate = ['key', 'generate-symmetric', 'aes', '--label', 'twin', '--key-length-bytes', '16']
    await instance.cloudhsmCli(USER1, ...generate)
    await instance.cloudhsmCli(USER1, ...generate)
    const { status, text } = await instance.hsmlab('audit', 'key', 'twin')
    t.is(status, 1)
    const [first = '', second = ''] = text.match(/cluster-\w+\/0x\w+/g) ?? []
    t.is((await historyOf(instance, first)).keys[0]?.name, first.split('/')[1])
    await instance.cloudhsmCli(USER1, 'key', 'delete', '--filter', `key-reference=${first.split('/')[1]}`)
    t.like(await historyOf(instance, 'twin'), { keys: [{ name: second.split('/')[1] }], namesakes: [first] })
    t.regex(
      (await instance.hsmlab('audit', 'key', 'twim')).text,
      /No key was ever called "twim"\. Did you mean "twin"\?/,
    )
    t.regex((await instance.hsmlab('audit', 'key', 'twin', '--from', '1h', '--to', '2h')).text, /is not before --to/)
  },
)

test.serial('a bundle is checked without the data folder, and any change to it is found', async (t) => {
  const instance = await shared()
  const client = as(t, instance)
  await client.send(new kms.EncryptCommand({ KeyId: 'alias/hsmlab', Plaintext }))
  const { KeyMetadata } = await client.send(new kms.DescribeKeyCommand({ KeyId: 'alias/hsmlab' }))
  // This call's event exceeds the maximum size of a tile entry.
  const EncryptionContext = Object.fromEntries(Array.from({ length: 80 }, (_, i) => [`k${i}`, 'x'.repeat(1000)]))
  await client
    .send(new kms.EncryptCommand({ KeyId: 'alias/hsmlab', Plaintext, EncryptionContext }))
    .catch(() => undefined)
  await client.send(new kms.TagResourceCommand({ KeyId: KeyMetadata?.KeyId, Tags: [{ TagKey: 'a', TagValue: 'b' }] }))
  const elsewhere = await makeHome(t)
  const path = elsewhere.file('story.json')
  const { key } = await instance.asked<{ key: string }>('audit', 'key', 'alias/hsmlab', '--bundle', path)
  // Writing to a symbolic link must not replace it, or /dev/stdout would break.
  await symlink(path, elsewhere.file('link'))
  t.is((await instance.hsmlab('audit', 'key', 'alias/hsmlab', '--bundle', elsewhere.file('link'))).status, 0)
  t.true((await lstat(elsewhere.file('link'))).isSymbolicLink())
  const text = await readFile(path, 'utf8')
  const bundle = JSON.parse(text) as Bundle
  t.deepEqual(
    bundle.story.keys.map(({ kind }) => kind),
    ['kms', 'hsm'],
  )
  t.deepEqual(
    Object.keys(bundle.proofs).sort(),
    [
      ...new Set(bundle.story.lines.flatMap(({ reference, moreReferences = [] }) => [reference, ...moreReferences])),
    ].sort(),
  )
  for (const proof of Object.values(bundle.proofs)) t.notRegex(entryOf(proof), /sealed/)
  const check = async (content: string, ...args: Arguments) => {
    await writeFile(path, content)
    const { status, text: output } = await elsewhere.hsmlab('audit', 'check', 'story.json', ...args)
    return `${status} ${output}`
  }
  t.regex(await check(text), /^0 story.json proves all \d+ records in the history of arn:.*\nThe key is the file's own/)
  t.regex(
    await check(`\u{feff}${text.replaceAll('\n', '\r\n')}`, '--key', key),
    /^0 story.json proves all [^\n]*\n\nKMS key [^]* tagged +a=b\n/,
  )
  t.regex(await check(text, '--key', join(instance.data, 'audit-log/keys')), /^0 /)
  t.regex(await check(text.replace('"Encrypt"', '"Decrypt"')), /^4 .* has a history that differs from the signed one/)
  t.regex(await check(text.slice(0, 5000)), /^4 .* is not a whole file/)
  const [one = '', two = ''] = Object.keys(bundle.proofs).filter((reference) => reference.startsWith('cloudtrail/'))
  const withProof = (proof: string | undefined) =>
    check(JSON.stringify({ ...bundle, proofs: { ...bundle.proofs, [one]: proof } }))
  t.regex(await withProof(undefined), new RegExp(`^4 .*${one} has no proof`))
  t.regex(await withProof(bundle.proofs[two]), /^4 .* has the proof of another record/)
  t.regex(await withProof(bundle.proofs[one]?.replace('extra eyJ', 'extra eyK')), /^4 .* has a changed record/)
})

test.serial("Go's transparency log verifier accepts the proofs, growth and tiles of every kind of log", async (t) => {
  const verifier = requireTool(t, 'tlog-check')
  if (verifier === undefined) return
  const instance = await shared()
  const accepts = async (...args: Arguments) => {
    const { status, text } = await run(verifier, args)
    t.is(status, 0, `${args.join(' ')}\n${text}`)
    return text
  }
  const save = async (name: string, ...args: Arguments) => {
    await writeFile(instance.file(name), (await instance.hsmlab('audit', 'prove', ...args)).stdout)
    return instance.file(name)
  }
  type Signed = { otherLogs: ReadonlyArray<{ name: string; folder: string; key: string; records: number }> }
  const { otherLogs } = await instance.asked<Signed>('audit', 'checkpoint')
  t.deepEqual(otherLogs.map(({ name }) => name).sort(), ['cloudtrail', 'controller', 'key-uses', 'kms'])
  for (const { name, folder } of otherLogs) await cp(join(folder, 'checkpoint'), instance.file(name))
  // More than one tile of events.
  const client = as(t, instance)
  for (let i = 0; i < 300; i += 1) await client.send(new kms.GenerateRandomCommand({ NumberOfBytes: 1 }))
  await client.send(new kms.CreateKeyCommand({}))
  for (const { name, key, records } of otherLogs) {
    t.truthy(JSON.parse(await accepts('record', key, await save('proof', `${name}/${records - 1}`))))
    await accepts('growth', key, instance.file(name), await save('growth', '--since', instance.file(name)))
  }
  await instance.hsmlab('audit', 'checkpoint')
  for (const { key, folder } of otherLogs) await accepts('folder', key, folder)
  t.is((await instance.hsmlab('audit', 'check', join(instance.data, 'audit-log'))).status, 0)
})

test.serial('a deleted KMS key is found by its alias after a clock jump, also when hsmlab is stopped', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const [client, guest] = [as(t, instance), as(t, instance, '444455556666')]
  const { KeyId, Arn } = (await client.send(new kms.CreateKeyCommand({}))).KeyMetadata ?? {}
  await client.send(new kms.CreateAliasCommand({ AliasName: 'alias/old', TargetKeyId: KeyId }))
  await t.throwsAsync(guest.send(new kms.EncryptCommand({ KeyId: Arn, Plaintext })))
  const GranteePrincipal = 'arn:aws:iam::444455556666:root'
  await client.send(new kms.CreateGrantCommand({ KeyId, GranteePrincipal, Operations: ['Encrypt'] }))
  await guest.send(new kms.EncryptCommand({ KeyId: Arn, Plaintext }))
  await client.send(new kms.ScheduleKeyDeletionCommand({ KeyId, PendingWindowInDays: 7 }))
  await instance.hsmlab('clock', 'forward', '8d')
  await t.throwsAsync(client.send(new kms.EncryptCommand({ KeyId, Plaintext })))
  const whole = await until(
    () => historyOf(instance, 'alias/old'),
    ({ totals }) => totals.length === 3,
  )
  const root = 'arn:aws:iam::000000000000:root'
  t.deepEqual(actsIn(whole), [
    `${root} created`,
    `${root} alias added`,
    `${GranteePrincipal} Encrypt`,
    `${root} granted`,
    `${GranteePrincipal} Encrypt`,
    `${root} deletion scheduled`,
    'AWS Internal deleted',
    `${root} Encrypt`,
  ])
  t.deepEqual(
    whole.totals.map(({ detail }) => detail.split(':')[0]),
    ['AccessDenied', '', 'NotFoundException'],
  )
  t.deepEqual(actsIn(await historyOf(instance, Arn ?? '', '--from', '2d', '--to', '1h')), ['AWS Internal deleted'])

  const csv = (await instance.hsmlab('audit', 'key', 'old', '--csv')).stdout.toString().trimEnd().split('\r\n')
  t.is(csv.length, whole.lines.length + 1)
  await instance.hsmlab('audit', 'report', '--key', 'old', '--out', 'key.html')
  await instance.hsmlab('audit', 'report', '--out', 'all.html')
  for (const file of ['key.html', 'key.csv', 'all.html', 'all-uses.csv']) {
    t.regex(await readFile(instance.file(file), 'utf8'), /444455556666:root/, file)
  }

  await instance.stop()
  t.deepEqual(await historyOf(instance, KeyId ?? ''), whole)
  await rm(join(instance.data, 'cloudtrail-events'), { recursive: true })
  const damaged = await instance.hsmlab('audit', 'key', 'old')
  t.is(damaged.status, 4)
  t.regex(damaged.text, /INCOMPLETE: .*cloudtrail-events[^]* kms\/\d+ +000000000000:root +KMS +granted/)
})
