import { symlink } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { serveHealth } from '@hsmlab/instance/compose'
import { SH } from '@hsmlab/ports/programs'
import { temporaryFolder } from '../support/ci/machine.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'

for (const name of ['bash', 'wget', 'node'] as const) {
  test(`in an image that has only ${name}, a service is healthy only while it runs and is connected`, async (t) => {
    if (!hasTools(t, 'bash', 'busybox')) return
    const folder = await temporaryFolder(t)
    const programs = { bash: toolOf(t, 'bash'), wget: toolOf(t, 'busybox'), node: process.execPath }
    await symlink(programs[name], join(folder, name))
    const env = { PATH: folder, HSMLAB_HEALTH_SOCKET: join(folder, 'health.sock') }
    const check = async () => (await run(SH, [join(root, 'scripts/container/healthcheck.sh')], { env })).status
    t.is(await check(), 1)
    let isConnected = true
    const server = await serveHealth(env, () => isConnected)
    if (E.isLeft(server)) throw new Error(server.left)
    const whileConnected = await check()
    isConnected = false
    const whileDisconnected = await check()
    isConnected = true
    await server.right.close()
    t.deepEqual([whileConnected, whileDisconnected, await check()], [0, 1, 1])
  })
}
