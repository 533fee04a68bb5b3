import { join } from 'node:path'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { temporaryFolder } from '../support/ci/machine.ts'
import { builtClone, commandsUnder } from '../support/compose/terminal.ts'
import { root } from '../support/repository.ts'

const PAGE = 'docs/guides/backups.md'
const CLI = 'docker compose exec -T -e CLOUDHSM_ROLE=crypto-user -e CLOUDHSM_PIN=user1:password1 operator cloudhsm-cli'
const GENERATE = `${CLI} key generate-asymmetric-pair ec --curve secp256r1 --public-label public --private-label kept --private-attributes sign=true`
const SIGN = `${CLI} crypto sign ecdsa --key-filter attr.label=kept --hash-function sha256 --data aGVsbG8=`

test('the guide restores a composition after the loss of its volumes, and one with a data folder in place', async (t) => {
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
    await run(commandsUnder(PAGE, 'Back up under Compose'))
    t.is(await run('stat -c %a backup.tar'), '600\n')
    await run(loss)
    t.regex(await run(commandsUnder(PAGE, 'Restore under Compose')), /complete and unaltered/)
    t.regex(await run(SIGN), /"signature"/)
    await run('docker compose down --volumes --timeout 1')
  }
})
