import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { byName, programEnvironment, programVariables } from '../src/variables/program-environment.ts'
import { routingNotice, serviceEndpointVariables } from '../src/variables/service-endpoints.ts'

const ENDPOINT = 'http://lab.test:4580'
const WITH_IAM = [
  { name: 'HSMLAB_DATA', value: '/data' },
  { name: 'AWS_ENDPOINT_URL', value: ENDPOINT },
]
const OWN = [...WITH_IAM, { name: 'AWS_ACCESS_KEY_ID', value: '000000000000' }]
const SHELL = {
  AWS_ENDPOINT_URL: 'http://emulator.test',
  AWS_ENDPOINT_URL_KMS: 'https://kms.test',
  AWS_ENDPOINT_URL_S3: 'http://name:secret@s3.test/?token=secret',
  AWS_ENDPOINT_URL_SQS: 'https://sqs.test',
}
const endpointsOf = (variables: object) =>
  Object.fromEntries(Object.entries(variables).filter(([name]) => name.startsWith('AWS_ENDPOINT')))

test('a program under test gets no endpoint of the shell, and one line names them', (t) => {
  const names = [...serviceEndpointVariables(), 'AWS_ENDPOINT_URL_SQS', 'AWS_ENDPOINT_URL_OF_A_FUTURE_SERVICE']
  for (const name of names) {
    const shell = { [name]: 'http://elsewhere.test' }
    t.false(name in programEnvironment(OWN, shell), name)
    t.is(byName(programVariables(OWN, shell))[name], '', name)
  }
  t.regex(routingNotice(SHELL) ?? '', /^AWS_ENDPOINT_URL_KMS, AWS_ENDPOINT_URL_S3, AWS_ENDPOINT_URL_SQS are ignored/)
  t.is(routingNotice({ AWS_ENDPOINT_URL: ENDPOINT, AWS_ENDPOINT_URL_S3_CONTROL: ENDPOINT }), undefined)
})

test("a program under test keeps the shell's Java options, except their endpoints", (t) => {
  const shell = {
    JAVA_TOOL_OPTIONS: '-Daws.endpointUrlS3=http://s3.test -Xmx1g',
    JDK_JAVA_OPTIONS: '"-Daws.endpointUrl=http://all.test"',
    _JAVA_OPTIONS: '-Daws.region=eu-west-1',
  }
  t.like(programEnvironment(OWN, shell), { ...shell, JAVA_TOOL_OPTIONS: '-Xmx1g', JDK_JAVA_OPTIONS: undefined })
  t.false('JAVA_TOOL_OPTIONS' in byName(programVariables(OWN, shell, { isForShell: true })))
})

test('hsmlab env keeps only the endpoints of services that hsmlab lacks, and names them without their secrets', (t) => {
  const changes = byName(programVariables(OWN, SHELL, { isForShell: true }))
  t.deepEqual(endpointsOf(changes), { AWS_ENDPOINT_URL: ENDPOINT, AWS_ENDPOINT_URL_KMS: '', AWS_ENDPOINT_URL_S3: '' })
  t.is(
    routingNotice({ AWS_ENDPOINT_URL_SQS: SHELL.AWS_ENDPOINT_URL_S3 }, { isForShell: true }),
    'Your environment sends services away from hsmlab: AWS_ENDPOINT_URL_SQS (http://s3.test).',
  )
})

test('with --services, an older variable is ignored only for a service in the list', (t) => {
  const shell = { AWS_KMS_ENDPOINT: 'http://kms.test', AWS_S3_ENDPOINT: 'http://s3.test' }
  const ofRun = programEnvironment([{ name: 'AWS_ENDPOINT_URL_KMS', value: ENDPOINT }], shell)
  t.like(ofRun, { AWS_KMS_ENDPOINT: undefined, AWS_S3_ENDPOINT: 'http://s3.test' })
  t.regex(routingNotice(shell, { services: ['kms'] }) ?? '', /AWS_S3_ENDPOINT \(.*AWS_KMS_ENDPOINT is ignored/)
})

test('with --services, all other services keep their endpoints, and the line names them', (t) => {
  const routing = { services: ['s3'] } as const
  t.deepEqual(endpointsOf(byName(programVariables(OWN, SHELL, routing))), { AWS_ENDPOINT_URL_S3: ENDPOINT })
  t.regex(routingNotice(SHELL, routing) ?? '', /only s3\. .*emulator\.test.*_KMS \(.*_SQS \(/)
})

test("a profile stays only if the instance enforces IAM, and another instance's socket never stays", (t) => {
  const shell = { AWS_PROFILE: 'alice', HSMLAB_PKCS11_SOCKET: '/other' }
  t.like(programEnvironment(WITH_IAM, shell), { AWS_PROFILE: 'alice', HSMLAB_PKCS11_SOCKET: undefined })
  t.false('AWS_PROFILE' in programEnvironment(OWN, shell))
})

test("the proxy stays for other hosts, and its exceptions gain the instance's host once", (t) => {
  const first = programEnvironment(OWN, { https_proxy: 'http://proxy.test', NO_PROXY: 'a.test, b.test' })
  const hosts = 'a.test,b.test,127.0.0.1,localhost,.localhost,lab.test'
  t.like(first, { https_proxy: 'http://proxy.test', NO_PROXY: hosts, no_proxy: hosts })
  t.deepEqual(programEnvironment(OWN, first), first)
  t.like(programEnvironment(OWN, { HTTP_PROXY: 'http://proxy.test', no_proxy: '*' }), { NO_PROXY: '*', no_proxy: '*' })
  t.false('NO_PROXY' in programEnvironment(OWN, {}))
})

test('FIPS and dual-stack are switched off only if the shell or a profile in use has them', async (t) => {
  const HOME = await mkdtemp(join(tmpdir(), 'hsmlab-aws-'))
  t.teardown(() => rm(HOME, { recursive: true }))
  const variants = (shell: Record<string, string> = {}) => {
    const result = programEnvironment(OWN, { HOME, ...shell })
    return [result['AWS_USE_FIPS_ENDPOINT'], result['AWS_USE_DUALSTACK_ENDPOINT']]
  }
  t.deepEqual(variants(), [undefined, undefined])
  t.deepEqual(variants({ AWS_USE_FIPS_ENDPOINT: 'true' }), ['false', undefined])

  await mkdir(join(HOME, '.aws'))
  const config =
    '[default]\n# use_fips_endpoint = true\nuse_dualstack_endpoint = false\n[profile gov]\nuse_fips_endpoint = true'
  await writeFile(join(HOME, '.aws/config'), config)
  t.deepEqual(variants(), [undefined, undefined])
  t.deepEqual(variants({ AWS_PROFILE: 'gov' }), ['false', undefined])

  await writeFile(join(HOME, 'other'), '\uFEFF[ default ] ; mine\r\ns3 =\r\n  use_dualstack_endpoint=True\r\n')
  for (const name of ['AWS_CONFIG_FILE', 'AWS_SHARED_CREDENTIALS_FILE'])
    t.deepEqual(variants({ [name]: '~/other' }), [undefined, 'false'])
})

test('a program does not get the values that a shell has saved for env --unset, and the shell keeps them', (t) => {
  const saved = { _HSMLAB_OLD_AWS_SECRET_ACCESS_KEY: 'made-up', _HSMLAB_CHANGED: ',AWS_SECRET_ACCESS_KEY' }
  const savedIn = (variables: object) => Object.keys(variables).filter((name) => name in saved)
  t.deepEqual(savedIn(programEnvironment(OWN, saved)), [])
  t.deepEqual(savedIn(byName(programVariables(OWN, saved, { isForShell: true }))), [])
})
