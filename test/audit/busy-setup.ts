import type { ExecutionContext } from 'ava'
import type { KeyHistory } from '@hsmlab/audit'
import type { WriteLoad } from '../support/audit/write-load.ts'
import type { Instance, Arguments } from '../support/instance.ts'
import { hasTools } from '../support/tools.ts'

export const hasLoadTools = (t: ExecutionContext): boolean => hasTools(t, 'pytest with PyKCS11', 'libhsmlab_pkcs11.so')

const countOf = ({ lines }: KeyHistory, what: string): number =>
  lines.reduce((sum, line) => sum + (line.what === what ? line.count : 0), 0)

/**
 * Runs every reader once, several at a time, and expects no alarm. The load's own counts are the oracle: a history has every use that was
 * acknowledged before its command began.
 */
export const readEverything = async (t: ExecutionContext, instance: Instance, load: WriteLoad): Promise<void> => {
  const passes = async (...args: Arguments): Promise<string> => {
    const { status, text, stdout } = await instance.hsmlab(...args)
    t.is(status, 0, `hsmlab ${args.join(' ')}: ${text.slice(-2000)}`)
    return stdout.toString()
  }
  const proveHistory = async (key: string, what: string, count: 'wraps' | 'encryptions'): Promise<void> => {
    const before = load.acknowledged()[count]
    const history = JSON.parse(await passes('audit', 'key', key, '--json')) as KeyHistory
    t.true(countOf(history, what) >= before, `${key} has ${countOf(history, what)} of ${before} acknowledged ${count}`)
    t.deepEqual([history.gaps, history.broken], [[], []])
    const newest = history.lines.findLast((line) => line.what === what)
    await passes('audit', 'prove', newest?.reference ?? 'no reference')
    const bundle = instance.file(`${count}.json`)
    await passes('audit', 'key', key, '--bundle', bundle)
    await passes('audit', 'check', bundle)
  }
  const verify = async (): Promise<void> => {
    await passes('audit', 'verify')
    await passes('replay', '--verify')
    await passes('audit', 'report', '--out', instance.file('report.html'))
    await passes('audit', 'checkpoint')
  }
  await Promise.all([
    verify(),
    proveHistory('wrapper', 'wrapped another key', 'wraps'),
    proveHistory('alias/busy', 'Encrypt', 'encryptions'),
  ])
}
