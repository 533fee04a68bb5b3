import { cp, readdir } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { type Home, makeHome, upOnWarmHost, USER1 } from '../support/instance.ts'
import { until } from '../support/until.ts'
import { edit } from './fixture.ts'

/** Copies a stopped instance, corrupts one controller record in every file that contains it, and runs the repair. */
export const withoutRecord = async (t: ExecutionContext, template: Home, record: Buffer): Promise<Home> => {
  const home = await makeHome(t)
  await cp(template.data, home.data, { recursive: true })
  const folder = join(home.data, 'controller/log')
  for (const name of await readdir(folder)) {
    await edit(join(folder, name), (bytes) => {
      const at = bytes.indexOf(record.subarray(0, 32))
      if (at >= 0) bytes[at]! ^= 1
    })
  }
  t.like(await home.asked('repair', '--yes'), { repaired: [{ log: 'controller', lost: 1, dropped: 0 }] })
  return home
}

/**
 * Starts hsmlab. Either clients reach every HSM that `status` lists as ACTIVE, or `status` reports the gap and how to recover. Returns that
 * report.
 */
export const servesOrExplains = async (t: ExecutionContext, home: Home): Promise<string | undefined> => {
  const running = await upOnWarmHost(t, home)
  const { status, reached } = await until(
    async () => {
      const info = await home.cloudhsmCli(undefined, 'cluster', 'hsm-info')
      return { reached: info.text.match(/"serial-number"/g)?.length ?? 0, status: await home.status() }
    },
    ({ status: { clusters, logProblems }, reached: count }) => {
      const hsms = clusters.flatMap((cluster) => cluster.hsms)
      const active = hsms.filter(({ state }) => state === 'ACTIVE').length
      const isSettled = clusters[0]?.state === 'ACTIVE' && active === 3
      return count === active && (isSettled || logProblems !== undefined)
    },
  )
  const message = status.logProblems?.[0]?.message
  if (message !== undefined) t.regex(message, /The controller's log has lost .*\n {2}To get it back, /)
  if (reached > 0) {
    // The availability check refuses `key list` with one HSM.
    const listed = await home.cloudhsmCli(USER1, reached > 1 ? 'key' : 'user', 'list')
    t.is(listed.status, 0, listed.text)
  } else t.false(status.clusters.some(({ state }) => state === 'ACTIVE'))
  await running.stop()
  return message
}
