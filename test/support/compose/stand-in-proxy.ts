import { once } from 'node:events'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { NODE, spawn } from '@hsmlab/ports/programs'
import type { Docker } from './dockerd.ts'

const SERVER = `require('net').createServer((socket) => socket.on('error', () => {}).once('data', (request) => {
  require('fs').appendFileSync(process.argv[1], String(request).split('\\r')[0] + '\\n')
  socket.end('HTTP/1.1 502 Bad Gateway\\r\\n\\r\\n')
})).listen(3128, '0.0.0.0', () => console.log('listening'))`

/**
 * Starts a proxy that refuses everything in the daemon's network namespace, and names it in the config.json of the folder `config`.
 * Returns a function that reads the first lines of its requests.
 */
export const startStandInProxy = async (
  t: ExecutionContext,
  { docker, enter }: Docker,
  config: string,
): Promise<() => Promise<string>> => {
  const log = join(config, 'proxy.log')
  await writeFile(log, '')
  const server = spawn(...enter(NODE, ['-e', SERVER, log]), { stdio: ['ignore', 'pipe', 'inherit'] })
  t.teardown(() => void server.kill())
  await once(server.stdout ?? server, 'data')
  const subnet = await docker('network', 'inspect', 'bridge', '--format', '{{(index .IPAM.Config 0).Subnet}}')
  const url = `http://${subnet.text.trim().replace(/0\/\d+$/, '1')}:3128`
  const proxies = { default: { httpProxy: url, httpsProxy: url, allProxy: url, noProxy: '.company.test' } }
  await writeFile(join(config, 'config.json'), JSON.stringify({ proxies }))
  return () => readFile(log, 'utf8')
}
