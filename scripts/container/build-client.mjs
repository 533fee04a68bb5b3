import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Installs the client of the image. Another base image may lack a JDK, or a Node that can be copied. Docker hides the output of a build,
 * so missing parts are also listed in the client's file MISSING, which share-client.mjs prints at each start.
 */

const CLIENT = '/opt/cloudhsm'

/** The releases of Client SDK 5 that have a JCE provider ("Document history" in AWS's guide). An image may name the jar of any. */
const AWS_VERSIONS =
  '5.4.0 5.4.1 5.4.2 5.5.0 5.6.0 5.7.0 5.8.0 5.9.0 5.10.0 5.11.0 5.12.0 5.13.0 5.14.0 5.15.0 5.16.0 5.16.1 5.16.2 5.17.0 5.17.1 5.17.2 5.18.0'

const install = (...options) =>
  spawnSync(process.execPath, ['packages/cli/bin/hsmlab.mjs', 'install-client', ...options], { encoding: 'utf8' })

const withNode = install('--with-node')
const { status, stdout, stderr } = install('--json')
if (status !== 0) {
  console.error(stdout + stderr)
  process.exit(1)
}

const whyNoNode = withNode.stderr.replace(/.*Nothing was installed\. /, '').replace(/\.?\s*$/, '')
const missing = [...JSON.parse(stdout).missing, ...(withNode.status === 0 ? [] : [`Node. ${whyNoNode}`])]
const text = missing.map((part) => `warning: The client of this image lacks ${part}.\n`).join('')
process.stderr.write(text)
if (text !== '') writeFileSync(join(CLIENT, 'MISSING'), text)

const java = join(CLIENT, 'java')
if (existsSync(java)) {
  const jar = readdirSync(java).toSorted().at(-1)
  for (const version of AWS_VERSIONS.split(' ')) symlinkSync(jar, join(java, `cloudhsm-jce-${version}.jar`))
}
