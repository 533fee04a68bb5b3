import { cp, realpath } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { temporaryFolder } from '../support/ci/machine.ts'
import { makeBuildImage } from '../support/compose/build-image.ts'
import { makeDebianImage } from '../support/compose/debian-image.ts'
import { DEBIAN_IMAGE, NODE_IMAGE, withStrictModes } from '../support/compose/images.ts'
import { commandsUnder, openTerminal } from '../support/compose/terminal.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'

const WALK_THROUGH = 'docs/chaos/README.md'
const PAGE = 'docs/chaos/compose.md'
const POSTGRES_BASE = 'hsmlab-test/postgres'

/** Copies the files that git tracks, including uncommitted changes. */
const makeClone = async (t: ExecutionContext): Promise<string> => {
  const clone = join(await temporaryFolder(t), 'clone')
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard']
  const { stdout } = await run(toolOf(t, 'git'), args, { cwd: root })
  for (const path of stdout.toString().split('\0').filter(Boolean)) await cp(join(root, path), join(clone, path))
  return withStrictModes(clone)
}

test('the commands of the pages about Compose need only a fresh clone and Compose v2', async (t) => {
  if (!hasTools(t, 'git', 'npm', 'aws', 'psql', 'pkcs11-tool')) return
  const credentials = {
    AWS_ACCESS_KEY_ID: '000000000000',
    AWS_SECRET_ACCESS_KEY: 'any',
    AWS_DEFAULT_REGION: 'us-east-1',
  }
  const terminal = await openTerminal(t, { NODE_IMAGE, ...credentials })
  if (terminal === undefined) return
  const clone = await makeClone(t)
  const type = (lines: string): Promise<string> => terminal.type(clone, lines)
  await makeBuildImage(t, terminal.dockerd, await makeClone(t), ['gcc', 'libc6-dev', 'openjdk-17-jdk-headless'])
  await makeDebianImage(t, terminal.dockerd, { image: DEBIAN_IMAGE, packages: ['opensc'] })
  await type(`docker compose build --build-arg BASE_IMAGE=${DEBIAN_IMAGE} application`)

  const first = await type(commandsUnder(WALK_THROUGH, 'Kill a zone under Docker Compose'))
  t.regex(first, /added \d+ packages/)
  t.notRegex(first, /Pulling|of this image lacks/)
  t.regex(first, /Outage: .*us-east-1a/)
  // The first bytes of a DER-encoded ECDSA signature.
  t.regex(first, /Key pair generated[^]*\n 30 4[0-6] 02 /)

  const cutOff = commandsUnder(PAGE, 'Cut off a zone').replaceAll('hsmlab_', `${basename(clone)}_`)
  t.regex(await type(cutOff), /Outage: .*cut off/)
  t.regex(await type(commandsUnder(WALK_THROUGH, 'Run random faults')), /random: PASSED/)

  t.regex(await type(commandsUnder(PAGE, 'Connect from the host')), /label: +application/, 'the key has outlived down')
  t.regex(await type(commandsUnder(PAGE, 'Addresses and commands')), /complete and unaltered/)
  t.is(await type('find . -type s -o -name node_modules -o -name .env -o -name .hsmlab-compose'), '')

  // Only this image has PostgreSQL and its libraries.
  const overlay = await temporaryFolder(t)
  await cp(await realpath(process.execPath), join(overlay, 'usr/local/bin/node'))
  await makeDebianImage(t, terminal.dockerd, { image: POSTGRES_BASE, packages: ['postgresql'], overlay })
  await type(`docker compose build --build-arg NODE_IMAGE=${POSTGRES_BASE} postgres`)
  const query = ` --command "SELECT 'answer ' || 6 * 7"`
  const databases = commandsUnder(PAGE, 'Databases').replaceAll(/^.*psql .*$/gm, `$&${query}`)
  t.is((await type(`PATH=${dirname(toolOf(t, 'aws'))}:$PATH\n${databases}`)).match(/answer 42/g)?.length, 2)
  t.is(await terminal.proxied(), '')
})
