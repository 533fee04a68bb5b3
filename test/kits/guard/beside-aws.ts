import { readFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { hasTools, toolOf } from '../../support/tools.ts'
import { makeProject } from '../project.ts'

export const SHELL_ENDPOINT = 'http://127.0.0.1:4566'
export const RUNNERS = {
  'node:test': () => ['--test', '--test-reporter=tap'],
  vitest: (t: ExecutionContext) => [toolOf(t, 'vitest'), 'run', '--testTimeout=60000', '--hookTimeout=60000'],
  jest: (t: ExecutionContext) => [toolOf(t, 'jest'), '--testTimeout=60000', '--transform={}', '--runInBand'],
}
export type Runner = keyof typeof RUNNERS

const HOSTS = ['kms.us-east-1', 'kms-fips.us-east-1', 'dynamodb.us-east-1', 'orders.s3'].map(
  (name) => `${name}.amazonaws.com`,
)
const NEW_CERTIFICATE = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out certificate.pem -subj /CN=stand-in -addext subjectAltName=DNS:${HOSTS.join(',DNS:')}`
const SET_UP = 'busybox ip link set lo up && mount --bind hosts /etc/hosts && exec "$0" "$@"'

/**
 * A project whose developer has credentials for AWS. Its suites run in a network namespace with only loopback, in which AWS's host names lead
 * to a stand-in. `undefined` if a tool is missing.
 */
export const projectBesideAws = async (t: ExecutionContext, variables: Readonly<Record<string, string>> = {}) => {
  if (!hasTools(t, 'root', 'busybox', 'mount', 'env', 'openssl', 'aws-sdk v2', 'kit clients', 'vitest', 'jest'))
    return undefined
  const project = await makeProject(t)
  await project.copy(...['stand-in', 'clients', 'moments'].map((name) => `test/kits/guard/${name}.cjs`))
  await project.write('package.json', '{ "devDependencies": { "hsmlab": "0", "@aws-sdk/client-kms": "3" } }')
  await project.write('hosts', `127.0.0.1 localhost ${HOSTS.join(' ')}\n`)
  await project.write('.aws/credentials', '[default]\naws_access_key_id = OWN\naws_secret_access_key = x\n')
  await project.write('.aws/config', '[default]\nregion = us-east-1\n')
  await project.run(toolOf(t, 'openssl'), ...NEW_CERTIFICATE.split(' '))
  const shell = Object.entries({
    HOME: project.folder,
    AWS_REGION: 'us-east-1',
    NODE_EXTRA_CA_CERTS: project.file('certificate.pem'),
    NO_COLOR: '1',
    OLD_SDK: toolOf(t, 'aws-sdk v2'),
    KIT_CLIENTS: toolOf(t, 'kit clients'),
    ...variables,
  }).map((pair) => pair.join('='))
  const unset = Object.keys(project.env).flatMap((name) => (/^AWS_(?!EC2)|_proxy$/i.test(name) ? ['-u', name] : []))
  const linesOf = async (name: string) => (await readFile(project.file(name), 'utf8')).split('\n').filter(Boolean)
  const runSuite = async (runner: Runner, ...args: ReadonlyArray<string>) => {
    for (const name of ['received', 'outcomes']) await project.write(name, '')
    const offline = [toolOf(t, 'unshare'), '--net', '--mount', 'sh', '-c', SET_UP, NODE, 'stand-in.cjs']
    const result = await project.run(toolOf(t, 'env'), ...unset, ...shell, ...offline, ...RUNNERS[runner](t), ...args)
    return { ...result, received: await linesOf('received'), outcomes: await linesOf('outcomes') }
  }
  return { ...project, runSuite }
}
