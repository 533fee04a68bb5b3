import { randomBytes } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import test from 'ava'
import { agreement, succeeds } from '../support/cluster.ts'
import { files, systemPrograms } from '../support/pkcs11.ts'
import { ADMIN, type CliLogin, dataOf, startInstance, USER1 } from '../support/instance.ts'

const USER2: CliLogin = { role: 'crypto-user', pin: 'user2:password2' }

test.serial('programs see that a key was shared and renamed, also on HSMs that were down at the time', async (t) => {
  const instance = await startInstance(t)
  const programs = systemPrograms(t, instance)
  if (programs === undefined) return
  const { cloudhsmCli } = instance
  const cli = async (as: CliLogin, ...args: ReadonlyArray<string>): Promise<string> => {
    const result = await cloudhsmCli(as, ...args)
    t.is(result.status, 0, result.text)
    return dataOf<Readonly<{ message: string }>>(result).message
  }
  await cli(ADMIN, 'user', 'create', '--username', 'user2', '--role', 'crypto-user', '--password', 'password2')
  await programs.asUser('--keypairgen', '--key-type', 'EC:prime256v1', '--id', '01', '--label', 'mine', '--private')
  await writeFile(instance.file('digest'), randomBytes(32))
  const signAs = ({ pin }: CliLogin) =>
    programs.tool(
      '--login',
      '--pin',
      pin,
      '--sign',
      '--mechanism',
      'ECDSA',
      '--id',
      '01',
      ...files(programs, 'digest', 'signature'),
    )
  t.not((await signAs(USER2)).status, 0)

  await succeeds(t, instance, 'chaos', 'kill-az', 'us-east-1c')
  const one = ['--filter', 'attr.label=mine', 'attr.class=private-key']
  const user = ['--username', 'user2', '--role', 'crypto-user']
  t.is(await cli(USER1, 'key', 'share', ...one, ...user), 'Key shared successfully')
  const signed = await signAs(USER2)
  t.is(signed.status, 0, signed.text)
  const renamed = ['--name', 'label', '--value', 'ours']
  t.is(await cli(USER1, 'key', 'set-attribute', ...one, ...renamed), 'Attribute set successfully')
  t.not((await cloudhsmCli(USER2, 'key', 'set-attribute', '--filter', 'attr.label=ours', ...renamed)).status, 0)

  await succeeds(t, instance, 'chaos', 'heal')
  await agreement(instance, 3)
  for (const zone of ['us-east-1a', 'us-east-1b']) await succeeds(t, instance, 'chaos', 'kill-az', zone)
  t.is((await instance.configure('configure-pkcs11', '--disable-key-availability-check')).status, 0)
  t.is((await signAs(USER2)).status, 0, 'by the HSM that was away')
  t.regex((await programs.asUser('--list-objects', '--type', 'privkey')).text, /label: +ours/)
  await succeeds(t, instance, 'chaos', 'heal')
  await agreement(instance, 3)

  const shown = ['--filter', 'attr.label=ours', 'attr.class=private-key']
  t.is(await cli(USER1, 'key', 'unshare', ...shown, ...user), 'Key unshared successfully')
  t.not((await signAs(USER2)).status, 0)
  const { stdout } = await cloudhsmCli(USER1, 'key', 'list', ...shown)
  const [, reference = ''] = /"key-reference": "(0x[0-9a-f]+)"/.exec(stdout.toString()) ?? []
  const { text: life } = await instance.hsmlab('replay', '--key', reference)
  t.regex(life, /shared +with user2 /)
  t.regex(life, /changed CKA_LABEL from ".+" to "/)
  const { text: audit } = await instance.hsmlab('audit', 'show')
  t.regex(audit, /CN_SHARE_OBJECT/)
  t.regex(audit, /CN_MODIFY_OBJECT/)
  t.true((await instance.asked<Readonly<{ same: boolean }>>('replay', '--verify')).same)
})
