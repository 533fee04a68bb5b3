import { readFile } from 'node:fs/promises'
import test from 'ava'
import { commandsOn } from '../backups/commands.ts'
import { startInstance } from '../support/instance.ts'
import { requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'

for (const args of [[], ['--nats', 'local']]) {
  test.serial(
    `an HSM that is deleted while the audit sink is down for 30 seconds ${args.length > 0 ? 'is read from JetStream' : 'is not complete without the feed'}`,
    async (t) => {
      if (args.length > 0) {
        const binary = requireTool(t, 'nats-server')
        if (binary === undefined) return
        process.env['HSMLAB_NATS_SERVER'] = binary
      }
      const instance = await startInstance(t, { permanent: true, args: [...args, '--hsms', '3'] })
      const { hsmlab, status, file } = instance
      const { hsm } = commandsOn(t, instance)
      const { clusterId: ClusterId = '', hsms = [] } = (await status()).clusters[0] ?? {}
      const [first, second, third] = hsms.map(({ hsmId }) => hsmId)
      const remove = async (HsmId: string | undefined): Promise<void> => {
        await hsm.deleteHsm({ ClusterId, HsmId })
        await until(
          () => hsm.describeClusters({}),
          ({ Clusters }) => Clusters?.[0]?.Hsms?.every((each) => each.HsmId !== HsmId) === true,
        )
      }
      await remove(first)
      await hsmlab('chaos', 'kill-service', 'audit-sink')
      await remove(third)
      await hsmlab('chaos', 'heal')
      t.is((await hsmlab('audit', 'verify')).status, 0)

      await hsmlab('chaos', 'kill-service', 'audit-sink')
      if (args.length === 0) await hsmlab('chaos', 'feed-down')
      await remove(second)
      const decommissions = () => hsmlab('events', '--all', '--log', 'controller', '--type', 'HsmDecommissioned')
      await until(decommissions, ({ text }) => text.includes(second ?? ''))
      await hsmlab('chaos', 'heal')
      if (args.length > 0)
        return void (await until(
          () => hsmlab('audit', 'verify'),
          ({ status }) => status === 0,
        ))
      for (const then of [instance.stop, async () => undefined]) {
        const verified = await hsmlab('audit', 'verify')
        t.is(verified.status, 4, verified.text)
        t.regex(verified.text, new RegExp(`^${second} .*NOT INTACT\\n +The audit sink had not collected`, 'm'))
        t.is(verified.text.match(/ NOT INTACT$/gm)?.length, 1, verified.text)
        t.is((await hsmlab('audit', 'report', '--out', file('report.html'))).status, 4)
        t.regex(await readFile(file('report.html'), 'utf8'), /had not collected/)
        await then()
      }
    },
  )
}
