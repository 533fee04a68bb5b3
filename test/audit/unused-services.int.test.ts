import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import * as kms from '@aws-sdk/client-kms'
import test from 'ava'
import { checkedClient } from '../kms/clients.ts'
import { startInstance } from '../support/instance.ts'

const COMMANDS = [
  ['audit', 'verify'],
  ['replay', '--verify'],
  ['audit', 'checkpoint'],
]

test('only JSON lists the AWS services that were never used, and a lost log is listed although it has no records', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const textOf = async (args: ReadonlyArray<string>): Promise<string> => (await instance.hsmlab(...args)).text
  for (const args of COMMANDS) {
    t.notRegex(await textOf(args), /^(kms|s3|ebs|cloudwatch|databases|iam|log-groups) /m)
    t.regex(await textOf([...args, '--json']), /"kms"/)
  }

  await checkedClient(t, instance.ready.endpoint, undefined).send(new kms.CreateKeyCommand())
  for (const args of COMMANDS) t.regex(await textOf(args), /^kms +\d+ records?\b/m)

  await instance.hsmlab('down')
  await rm(join(instance.data, 'kms'), { recursive: true })
  t.regex(await textOf(['audit', 'verify']), /^kms {2}NOT INTACT$/m)
  t.regex(await textOf(['replay', '--verify']), /^kms /m)
})
