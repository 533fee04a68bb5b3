import { cp, readFile } from 'node:fs/promises'
import { delimiter, dirname, join } from 'node:path'
import test from 'ava'
import { execute, NODE } from '@hsmlab/ports/programs'
import type { Report } from '@hsmlab/scenario'
import { bin } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { withProvider } from '../support/terraform.ts'

const RUN_MILLIS_MAX = 600_000

for (const [version, isStrict] of [
  [5, false],
  [6, true],
] as const) {
  test.serial(
    `provider ${version} applies the recommended alarms without drift, and each alarm fires only for its own fault`,
    async (t) => {
      t.timeout(2 * RUN_MILLIS_MAX)
      const ready = await withProvider(t, version, ...(isStrict ? ['--strict'] : []))
      if (ready === undefined) return
      const { terraform, instance, surroundings } = ready
      const cwd = instance.file('alarms')
      await cp(join(root, 'examples/alarms'), cwd, {
        recursive: true,
        filter: (path) => !/\/\.terraform|\.tfstate/.test(path),
      })
      const PATH = `${dirname(terraform)}${delimiter}${process.env['PATH']}`
      const TF_VAR_cluster_id = (await instance.status()).clusters[0]?.clusterId
      const options = {
        cwd,
        env: { ...instance.env, ...surroundings, PATH, TF_VAR_cluster_id },
        timeout: RUN_MILLIS_MAX,
      }
      const does = async (shows: RegExp, ...args: ReadonlyArray<string>): Promise<void> =>
        void t.regex((await execute(terraform, ['-chdir=lab', ...args], options)).stdout, shows)

      await does(new RegExp(`hashicorp/aws v${version}\\.`), 'init')
      await does(/Apply complete! Resources: 10 added/, 'apply', '-auto-approve')
      await does(/No changes\./, 'plan')
      t.notRegex((await instance.hsmlab('audit', 'findings')).text, /alarm/)

      const args = [
        'chaos',
        'run',
        'alarms.yaml',
        '--data',
        instance.data,
        '--move-time',
        ...(isStrict ? [] : ['--no-strict']),
      ]
      const result = await run(NODE, [bin('hsmlab'), ...args], { ...options, millisMax: RUN_MILLIS_MAX })
      t.log(result.text)
      t.is(result.status, 0)
      const { events } = JSON.parse(await readFile(join(cwd, 'hsmlab-reports/alarms.json'), 'utf8')) as Report
      t.is(new Set(events.flatMap(({ alarm }) => (alarm?.state === 'ALARM' ? [alarm.name] : []))).size, 9)

      await does(/Destroy complete! Resources: 10 destroyed/, 'destroy', '-auto-approve')
      t.is((await instance.hsmlab('replay', '--verify')).status, 0)
    },
  )
}
