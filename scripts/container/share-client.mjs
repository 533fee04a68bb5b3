import { cpSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Copies the image's client into the volume that users' containers mount at /opt/cloudhsm, configured for the client proxy of
 * docker-compose.yml. `cpSync` removes a file before it writes it, so programs that have loaded a library keep running.
 */

const [CLIENT, VOLUME] = ['/opt/cloudhsm', '/programs']

for (const name of readdirSync(CLIENT)) cpSync(join(CLIENT, name), join(VOLUME, name), { recursive: true })

const etc = join(VOLUME, 'etc')
for (const name of readdirSync(etc).filter((each) => each.endsWith('.cfg'))) {
  const path = join(etc, name)
  writeFileSync(path, readFileSync(path, 'utf8').replaceAll('%%HSM_IP_ADDRESS%%', 'client-proxy'))
}
rmSync(join(etc, 'customerCA.crt'), { force: true })
symlinkSync('../customerCA.crt', join(etc, 'customerCA.crt'))
