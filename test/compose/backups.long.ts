import { join } from 'node:path'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { REGION_LOGS } from '@hsmlab/region/services'
import { temporaryFolder } from '../support/ci/machine.ts'
import { builtClone, commandsUnder } from '../support/compose/terminal.ts'
import { root } from '../support/repository.ts'

const PAGE = 'docs/operate/backups.md'
const CLI = 'docker compose exec -T -e CLOUDHSM_ROLE=crypto-user -e CLOUDHSM_PIN=user1:password1 operator cloudhsm-cli'
const GENERATE = `${CLI} key generate-asymmetric-pair ec --curve secp256r1 --public-label public --private-label kept --private-attributes sign=true`
const SIGN = `${CLI} crypto sign ecdsa --key-filter attr.label=kept --hash-function sha256 --data aGVsbG8=`

/** The results that do not depend on the time, or on whether the services run. */
const readings = (hsmlab: string, data = ''): string =>
  [
    `${hsmlab} events --type KeyPairGenerated --json ${data}`,
    `${hsmlab} backup list --json ${data}`,
    `${hsmlab} audit inventory --json ${data} | grep -E '"(name|key|owner)"'`,
    `${hsmlab} audit verify --json ${data} | grep -oE '"(${REGION_LOGS.join('|')})":' | sort`,
    // The log of trails is empty, and so not listed, until the first stop.
    `${hsmlab} audit verify ${data} | grep -v '^cloudtrail ' | grep -o '^[a-z0-9-]*  \\|: complete and unaltered$'`,
  ].join('\n')

test("the guide's archive reads like the running composition, and restores lost volumes or a data folder", async (t) => {
  const type = await builtClone(t)
  if (type === undefined) return
  const folder = join(await temporaryFolder(t), 'data')
  await type(`${NODE} ${join(root, 'scripts/make-nats-credentials')} ${folder}`)
  for (const [data, loss] of [
    ['', 'docker compose down --volumes'],
    [folder, `${CLI} key delete --filter attr.label=kept`],
  ] as const) {
    const run = (lines: string) => type(`export HSMLAB_COMPOSE_DATA=${data}\n${lines}`)
    await run(`docker compose up --wait\n${GENERATE}`)
    const live = await run(readings('docker compose exec -T operator hsmlab'))
    await run(commandsUnder(PAGE, 'Back up under Compose'))
    await run('docker compose stop\nmkdir unpacked && tar -xf backup.tar -C unpacked')
    await run(commandsUnder(PAGE, 'Read a Compose backup'))
    for (const source of ['backup.tar', 'unpacked'])
      t.is(await run(readings('hsmlab', `--data ${source}`)), live, source)
    await run('rm -r unpacked && docker compose up --wait')
    t.is(await run('stat -c %a backup.tar'), '600\n')
    if (data === '') {
      await run('mv backup.tar whole.tar && cp whole.tar backup.tar && tar --delete -f backup.tar services/controller')
      await t.throwsAsync(run(commandsUnder(PAGE, 'Restore under Compose')), { message: /^0$/m })
      await run('mv whole.tar backup.tar && docker compose up --wait')
      t.regex(await run(SIGN), /"signature"/, 'an archive without a service has deleted nothing')
    }
    await run(loss)
    t.regex(await run(commandsUnder(PAGE, 'Restore under Compose')), /complete and unaltered/)
    t.regex(await run(SIGN), /"signature"/)
    await run('docker compose down --volumes --timeout 1')
  }
})
