import { existsSync } from 'node:fs'
import { once } from 'node:events'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { until } from '../support/until.ts'
import { bin, makeHome, up, USER1 } from '../support/instance.ts'
import { killGroup, launch } from '../support/run.ts'

const aesKey = (label: string) => ['key', 'generate-symmetric', 'aes', '--label', label, '--key-length-bytes', '32']

/** The files that the creation of the default cluster writes to the data folder, in order. */
const MILESTONES = ['keys', 'hsm/us-east-1a', 'customerCA.crt', 'clusters', 'hsm/us-east-1b', 'hsm/us-east-1c']

test.serial('the next start completes a first start that was killed at any point', async (t) => {
  const home = await makeHome(t)
  for (const milestone of MILESTONES) {
    const child = launch(NODE, [bin('hsmlab'), 'up', '--data', home.data, '--port', '0'])
    const ended = once(child, 'exit')
    await until(
      async () => existsSync(join(home.data, milestone)) || child.exitCode !== null,
      (isThere) => isThere,
    )
    if (child.exitCode !== null) return t.fail(`${milestone}: ${await text(child.stderr)}`)
    killGroup(child)
    await ended
  }
  const { ready } = await up(t, home)
  t.deepEqual(
    ready.clusters.map(({ state }) => state),
    ['ACTIVE'],
  )
  const { clusters } = await home.status()
  t.deepEqual(
    clusters[0]?.hsms.map(({ state }) => state),
    ['ACTIVE', 'ACTIVE', 'ACTIVE'],
  )
  t.is((await home.cloudhsmCli(USER1, ...aesKey('first'))).status, 0)
})
