import { once } from 'node:events'
import { setTimeout as after } from 'node:timers/promises'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin, startInstance, USER1 } from '../support/instance.ts'
import { launch } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { commandsOn } from './commands.ts'

const ROUNDS = 10
const KEY_MILLIS = 100

for (const mode of ['in one process', 'over NATS']) {
  test.serial(`a key that is generated during a replacement ${mode} survives it, or is named`, async (t) => {
    const binary = mode === 'over NATS' ? requireTool(t, 'nats-server') : ''
    if (binary === undefined) return
    process.env['HSMLAB_NATS_SERVER'] = binary
    const instance = await startInstance(t, { permanent: true, args: binary === '' ? [] : ['--nats', 'local'] })
    const { cli, succeeds, clusterIds } = commandsOn(t, instance)
    const [acknowledged, exits] = [[] as string[], new Set<number | null>()]
    let output = ''
    const generate = async (label: string): Promise<void> => {
      const line = `key generate-symmetric aes --label ${label} --key-length-bytes 32`
      const { status } = await instance.cloudhsmCli(USER1, ...line.split(' '))
      if (status === 0) acknowledged.push(label)
    }
    for (let round = 0; round < ROUNDS; round += 1) {
      const args = ['backup', 'restore', await succeeds('create'), '--replace', '--yes']
      const child = launch(NODE, [bin('hsmlab'), ...args], { env: instance.env })
      const start = output.length
      for (const stream of [child.stdout, child.stderr])
        stream.on('data', (chunk: Buffer) => (output += chunk.toString()))
      const closed = once(child, 'close')
      // An early key stops the replacement, so every other round begins at its point of no return.
      for (let n = 0; child.exitCode === null; n += 1) {
        const isDue = round % 2 === 0 || output.includes('hsmlab:final', start)
        await (isDue ? Promise.all([generate(`key-${round}-${n}`), after(KEY_MILLIS)]) : after(1))
      }
      await closed
      exits.add(child.exitCode)
      const listed = await cli('key list --max-items 3000')
      const lost = acknowledged.splice(0).filter((label) => !listed.includes(`"${label}"`))
      const named = child.exitCode === 0 ? output.slice(start) : ''
      t.log(`round ${round}: exit code ${child.exitCode}, ${lost.length} keys lost`)
      t.deepEqual(
        lost.filter((label) => !named.includes(`"${label}"`)),
        [],
        output.slice(start),
      )
      t.is((await clusterIds()).length, 1, output.slice(start))
    }
    t.true(exits.has(0) && exits.has(1), 'some replacements are undone, and some finish')
  })
}
