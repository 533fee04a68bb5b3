import { cpSync } from 'node:fs'
import test, { type ExecutionContext } from 'ava'
import type { HsmId } from '@hsmlab/domain'
import { TAMPERINGS } from '../support/audit/tamperings.ts'
import { makeKey } from '../support/make-key.ts'
import { until } from '../support/until.ts'
import { type Home, makeHome, startInstance, USER1, type Arguments } from '../support/instance.ts'
import { rewriteAudit } from '../support/rewrite-audit.ts'

type AuditVerdicts = Readonly<{
  sound: boolean
  hsms: ReadonlyArray<
    Readonly<{ hsmId: string; records: number; signedUpTo: number; findings: ReadonlyArray<unknown> }>
  >
}>

/** A stopped instance with some history, and one of its HSMs. */
const audited = async (
  t: ExecutionContext,
): Promise<Home & Readonly<{ hsmId: HsmId; copy: (name: string) => Promise<Home> }>> => {
  const instance = await startInstance(t, { permanent: true })
  for (const label of ['first', 'second']) await makeKey(t, instance, label)
  const sound = await until(
    () => instance.asked<AuditVerdicts>('audit', 'verify'),
    ({ hsms }) => hsms.length === 3 && hsms.every(({ records, signedUpTo }) => signedUpTo === records),
  )
  t.true(sound.sound)
  await instance.stop()
  const [best] = [...sound.hsms].sort((a, b) => b.records - a.records)
  return {
    ...instance,
    hsmId: (best?.hsmId ?? '') as HsmId,
    copy: async () => {
      const home = await makeHome(t)
      cpSync(instance.data, home.data, { recursive: true })
      return home
    },
  }
}

test.serial('audit verify detects changes made with the keys of the audit sink', async (t) => {
  const original = await audited(t)
  for (const [what, change, output] of TAMPERINGS) {
    const home = await original.copy(what)
    await rewriteAudit(home.data, original.hsmId, (records) => change(records, original.hsmId))
    const { status, text } = await home.hsmlab('audit', 'verify')
    t.is(status, 4, `${what}: ${text}`)
    t.regex(text, output, what)
    t.regex(text, new RegExp(`^${original.hsmId} .* NOT INTACT$`, 'm'))
    t.is(text.match(/^hsm-.*complete and unaltered$/gm)?.length, 2, 'the other two are beyond doubt')
  }
  const untouched = await original.copy('untouched')
  await rewriteAudit(untouched.data, original.hsmId, (records) => records)
  t.is((await untouched.hsmlab('audit', 'verify')).status, 0)
})

test.serial('audit tail prints new records until the instance stops', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const tail: Arguments = ['audit', 'tail', '-n', '0', '--json']
  const following = instance.hsmlab(...tail)
  await until(
    async () => {
      await instance.cloudhsmCli(USER1, 'key', 'list')
      return (await instance.hsmlab('audit', 'show')).text.match(/CN_LOGIN/g)?.length ?? 0
    },
    (logins) => logins > 9,
  )
  await instance.stop()
  const { status, stdout } = await following
  t.is(status, 0)
  t.regex(stdout.toString(), /"opcode":"CN_LOGIN"/)
})
