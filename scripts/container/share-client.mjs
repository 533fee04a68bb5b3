import { chmodSync, cpSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Copies the image's client into the volume that users' containers mount at /opt/cloudhsm, configured for the client proxy of
 * docker-compose.yml. `cpSync` removes a file before it writes it, so programs that have loaded a library keep running.
 */

const [CLIENT, VOLUME] = ['/opt/cloudhsm', '/programs']

const jar = process.env.HSMLAB_JCE_JAR || undefined
if (jar !== undefined && !/^[\w.-]+\.jar$/.test(jar)) {
  console.error(`HSMLAB_JCE_JAR: ${jar}. Set it to a file name without a folder, such as cloudhsm-jce-5.16.2.jar.`)
  process.exit(1)
}

for (const name of ['java', 'MISSING']) rmSync(join(VOLUME, name), { recursive: true, force: true })
for (const name of readdirSync(CLIENT)) {
  const [from, to] = [join(CLIENT, name), join(VOLUME, name)]
  if (name === 'MISSING') process.stderr.write(readFileSync(from))
  if (name === 'java' && jar !== undefined)
    cpSync(join(from, readdirSync(from)[0]), join(to, jar), { dereference: true })
  else cpSync(from, to, { recursive: true, verbatimSymlinks: true })
}

const settings = JSON.parse(readFileSync(join(CLIENT, 'etc/cloudhsm-cli.cfg'), 'utf8'))
const write = (path, content) => writeFileSync(join(VOLUME, path), `${JSON.stringify(content, undefined, 2)}\n`)
const [{ cluster }] = settings.clusters
cluster.servers[0].hostname = 'client-proxy'
for (const name of readdirSync(join(CLIENT, 'etc'))) write(join('etc', name), settings)
rmSync(join(VOLUME, 'etc/customerCA.crt'), { force: true })
symlinkSync('../customerCA.crt', join(VOLUME, 'etc/customerCA.crt'))

// compose/client.yml gives each container an empty tmpfs for these folders, which gets the mode of its mount point.
for (const name of ['etc', 'run']) chmodSync(join(VOLUME, name), 0o1777)
cluster.hsm_ca_file = 'customerCA.crt'
for (const tool of ['pkcs11', 'cli', 'jce', 'dyn', 'openssl-provider'])
  write(`lib/cloudhsm-${tool}.cfg`, { is_default: true, ...settings })

// compose/client.yml explains the profile without a name.
writeFileSync(join(VOLUME, 'aws-config'), '[default]\n[profile ""]\n')
for (const name of ['check-mounts', 'prepare']) cpSync(new URL(`${name}.sh`, import.meta.url), join(VOLUME, name))
