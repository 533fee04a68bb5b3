import { availableParallelism } from 'node:os'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { builtClone, commandsUnder } from '../support/compose/terminal.ts'
import { killGroup, launch } from '../support/run.ts'

const UP = 'docker compose up --wait || { docker compose logs --tail 8; exit 1; }'
const RESTARTS = "docker inspect --format '{{.RestartCount}}' $(docker ps --quiet) | sort --unique"

test.serial('docker compose up --wait succeeds while every core is busy', async (t) => {
  const type = await builtClone(t)
  if (type === undefined) return
  for (let each = 0; each < 2 * availableParallelism(); each += 1) {
    const spinning = launch(NODE, ['-e', 'for (;;);'])
    t.teardown(() => killGroup(spinning))
  }
  await type(UP)
  t.is(await type(RESTARTS), '0\n')
  t.regex(await type('docker compose exec -T operator hsmlab status'), /All HSMs hold the same keys/)
})

const GUIDE = 'docs/operate/backups.md'
const PAGE = 'docs/chaos/compose.md'
const VERIFY = 'docker compose exec -T operator hsmlab audit verify || echo "exit $?"'
const OLD_REGION = `docker compose stop operator region
docker compose run --rm -T instance sh -c 'rm -r /services/region/* && tar -C /tmp -x && cp -R /tmp/services/region/* /services/region' < backup.tar
docker compose up --wait || docker compose run --rm -T instance hsmlab status || true`

/** Runs the manual's commands for backups and for an outdated volume. */
const restoresVolumes = async (t: ExecutionContext, type: (lines: string) => Promise<string>): Promise<void> => {
  await type(commandsUnder(GUIDE, 'Back up under Compose'))
  t.regex(await type(OLD_REGION), /The volume region is empty or an outdated copy/)
  await type('docker compose up --detach --no-deps operator')
  await type("until docker compose logs operator | grep -q 'region.*waiting for services'; do sleep 1; done")
  await type(commandsUnder(PAGE, 'Outdated volumes'))
  t.regex(await type(VERIFY), /region was restored from an older copy[^]*exit 4/)
  await type(commandsUnder(GUIDE, 'Restore under Compose'))
  t.notRegex(await type(VERIFY), /exit \d/)
}

test.serial(
  'services wait for an unresponsive NATS instead of exiting, and their volumes can be restored',
  async (t) => {
    const type = await builtClone(t)
    if (type === undefined) return
    const nats = 'nats-us-east-1a nats-us-east-1b nats-us-east-1c'
    await type(`docker compose up --wait ${nats} && docker compose pause ${nats}`)
    await type('docker compose up --detach --no-deps hsm-node-us-east-1a controller')
    await type("until docker compose logs hsm-node-us-east-1a | grep -q 'waiting for NATS'; do sleep 1; done")
    await type(`docker compose unpause ${nats}`)
    await type('until [ -z "$(docker ps --quiet --filter health=unhealthy)" ]; do sleep 1; done')
    await type(UP)
    t.is(await type(RESTARTS), '0\n')
    await restoresVolumes(t, type)
  },
)
