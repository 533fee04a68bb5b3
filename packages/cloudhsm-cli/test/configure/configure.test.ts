import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import { join } from 'node:path'
import { Writable } from 'node:stream'
import test, { type ExecutionContext } from 'ava'
import { runConfigure } from '../../src/configure/main.ts'
import type { Tool } from '../../src/configure/options.ts'
import { temporaryFolder } from '../support/instance.ts'

const run = async (data: string, tool: Tool, line: string, environment: Readonly<Record<string, string>> = {}) => {
  // Makes the folder look like a data folder that hsmlab has used.
  mkdirSync(join(data, 'keys'), { recursive: true })
  let said = ''
  const sink = new Writable({
    write: (chunk: Buffer, _, done) => {
      said += chunk.toString('utf8')
      done()
    },
  })
  const args = line.split(' ').filter((word) => word !== '')
  const io = { environment: { HSMLAB_DATA: data, ...environment }, output: sink, errors: sink }
  return { code: await runConfigure(tool, args, io), said }
}

const fileOf = (data: string, tool: Tool): string => join(data, 'etc', `cloudhsm-${tool}.cfg`)
const written = (data: string, tool: Tool): unknown => JSON.parse(readFileSync(fileOf(data, tool), 'utf8'))

const servers = (...addresses: ReadonlyArray<string>) =>
  addresses.map((hostname) => ({ hostname, port: 2223, enable: true }))

test("addresses and a CA certificate produce a file in AWS's format", async (t) => {
  const data = temporaryFolder(t)
  const ca = join(data, 'my-ca.crt')
  writeFileSync(ca, 'PEM')
  const { code, said } = await run(data, 'pkcs11', `-a 10.0.1.12 10.0.2.7 --hsm-ca-cert ${ca} --log-level debug`)
  t.is(code, 0)
  t.is(said, `Wrote ${fileOf(data, 'pkcs11')}\n`)
  t.deepEqual(written(data, 'pkcs11'), {
    clusters: [
      {
        type: 'hsm2m.medium',
        cluster: {
          hsm_ca_file: ca,
          servers: servers('10.0.1.12', '10.0.2.7'),
          options: { disable_key_availability_check: false },
        },
      },
    ],
    logging: {
      log_type: 'file',
      log_file: join(data, 'run', 'cloudhsm-pkcs11.log'),
      log_level: 'debug',
      log_interval: 'daily',
    },
  })
  t.is(statSync(fileOf(data, 'pkcs11')).mode & 0o777, 0o600)
})

test('options without addresses update the existing file, and each tool has its own file', async (t) => {
  const data = temporaryFolder(t)
  await run(data, 'cli', '-a 10.0.1.12')
  await run(data, 'cli', '--disable-key-availability-check --default-retry-mode off')
  t.like(written(data, 'cli'), {
    clusters: [
      {
        cluster: {
          servers: servers('10.0.1.12'),
          options: { disable_key_availability_check: true, default_retry_mode: 'off' },
        },
      },
    ],
  })
  await run(data, 'cli', '--enable-key-availability-check')
  t.like(written(data, 'cli'), { clusters: [{ cluster: { options: { disable_key_availability_check: false } } }] })
  t.throws(() => written(data, 'pkcs11'))
})

test('in a new folder, options without addresses apply to the only cluster', async (t) => {
  const data = temporaryFolder(t)
  t.is((await run(data, 'pkcs11', '--disable-key-availability-check')).code, 0)
  t.like(written(data, 'pkcs11'), {
    clusters: [
      {
        cluster: {
          hsm_ca_file: join(data, 'customerCA.crt'),
          servers: [],
          options: { disable_key_availability_check: true },
        },
      },
    ],
  })
})

test("invalid arguments are rejected in clap's format, and invalid values by option name", async (t) => {
  const data = temporaryFolder(t)
  const refusals = [
    ['--nothing', 2, `error: unexpected argument '--nothing' found`],
    ['--disable-key-availability-chek', 2, `tip: a similar argument exists: '--disable-key-availability-check'`],
    ['--log-level loud', 2, `error: invalid value 'loud' for '--log-level <LEVEL>'`],
    ['-a', 2, `error: a value is required for '--addresses <IP>...' but none was supplied`],
    ['add-cluster', 2, '--cluster-id <CLUSTER_ID>'],
    ['-a somewhere', 1, 'error: Invalid value for -a: somewhere is not an IP address'],
    ['--cluster-id x', 1, 'error: Invalid value for --cluster-id'],
    ['--hsm-ca-cert /nowhere/ca.crt', 1, 'error: The file /nowhere/ca.crt does not exist'],
  ] as const
  for (const [line, expected, text] of refusals) {
    const { code, said } = await run(data, 'pkcs11', line)
    t.is(code, expected, line)
    t.true(said.includes(text), said)
  }
  t.is((await run(data, 'cli', '--enable-certificate-storage')).code, 2)
  t.is((await run(data, 'pkcs11', '--enable-certificate-storage --enable-copy-object')).code, 0)
})

test('an invalid settings file is reported and left unchanged', async (t) => {
  const data = temporaryFolder(t)
  mkdirSync(join(data, 'etc'))
  for (const text of ['{', '{"clusters":[{"type":1}]}']) {
    writeFileSync(fileOf(data, 'pkcs11'), text)
    const { code, said } = await run(data, 'pkcs11', '-a 10.0.0.1')
    t.is(code, 1)
    t.true(said.includes(fileOf(data, 'pkcs11')))
    t.is(readFileSync(fileOf(data, 'pkcs11'), 'utf8'), text)
  }
})

test('an unknown setting is reported and kept in the file', async (t) => {
  const data = temporaryFolder(t)
  await run(data, 'pkcs11', '-a 10.0.1.12')
  const file = fileOf(data, 'pkcs11')
  const misspelled = readFileSync(file, 'utf8').replace(
    'disable_key_availability_check',
    'disable_key_availabilty_check',
  )
  // Saved by an editor on Windows.
  writeFileSync(file, `\u{feff}${misspelled.replace('"type"', '"theirs": [1],\n"type"').replaceAll('\n', '\r\n')}`)
  const { code, said } = await run(data, 'pkcs11', '--log-level debug')
  t.is(code, 0)
  t.true(
    said.includes(
      `warning: ${file}:16: there is no setting disable_key_availabilty_check: did you mean disable_key_availability_check?`,
    ),
    said,
  )
  t.like(written(data, 'pkcs11'), {
    clusters: [{ theirs: [1], cluster: { options: { disable_key_availabilty_check: false } } }],
    logging: { log_level: 'debug' },
  })
})

type ReceivedRequest = { headers: Readonly<Record<string, unknown>>; body: string }

/** An AWS endpoint that returns a fixed response and records its requests. */
const endpoint = async (t: ExecutionContext, status: number, answer: object) => {
  const asked: ReceivedRequest[] = []
  const server: Server = createServer((request, response) => {
    let body = ''
    request.on('data', (chunk: Buffer) => (body += chunk.toString('utf8')))
    request.on('end', () => {
      asked.push({ headers: request.headers, body })
      response.writeHead(status, { 'content-type': 'application/x-amz-json-1.1' }).end(JSON.stringify(answer))
    })
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => server.close())
  const address = server.address()
  const port = typeof address === 'object' && address !== null ? address.port : 0
  return { url: `http://127.0.0.1:${port}`, asked }
}

const described = {
  Clusters: [
    {
      ClusterId: 'cluster-aaaaaaaaaaa',
      HsmType: 'hsm2m.medium',
      Hsms: [
        { HsmId: 'hsm-aaaaaaaaaaa', EniIp: '10.0.1.5', State: 'ACTIVE' },
        { HsmId: 'hsm-bbbbbbbbbbb', EniIp: '10.0.2.5', State: 'CREATE_IN_PROGRESS' },
        { HsmId: 'hsm-ccccccccccc', EniIp: '10.0.3.5', State: 'ACTIVE' },
      ],
    },
  ],
}

test('the Region comes from --region, AWS_REGION, AWS_DEFAULT_REGION or the default, in that order', async (t) => {
  const { url, asked } = await endpoint(t, 200, described)
  const both = { AWS_REGION: 'eu-west-2', AWS_DEFAULT_REGION: 'eu-west-3' }
  for (const [option, environment, region] of [
    ['--region eu-west-1', both, 'eu-west-1'],
    ['', both, 'eu-west-2'],
    ['', { AWS_DEFAULT_REGION: 'eu-west-3' }, 'eu-west-3'],
    ['', {}, 'us-east-1'],
  ] as const) {
    const line = `--cluster-id cluster-aaaaaaaaaaa --endpoint ${url} ${option}`
    t.is((await run(temporaryFolder(t), 'pkcs11', line, environment)).code, 0)
    t.regex(String(asked.at(-1)?.headers['authorization']), new RegExp(`/${region}/cloudhsm/`))
  }
})

test('every configure tool stores --enable-ecdsa-with-weak-hash-function', async (t) => {
  const data = temporaryFolder(t)
  for (const tool of ['cli', 'pkcs11', 'jce', 'dyn', 'openssl-provider', 'ksp'] as const) {
    t.like(await run(data, tool, '--enable-ecdsa-with-weak-hash-function'), { code: 0 }, tool)
    const options = { enable_ecdsa_with_weak_hash_function: true }
    t.like(written(data, tool), { clusters: [{ cluster: { options } }] }, tool)
  }
})

test('a cluster id is resolved by the AWS endpoint', async (t) => {
  const data = temporaryFolder(t)
  const { url, asked } = await endpoint(t, 200, described)
  const line = `--cluster-id cluster-aaaaaaaaaaa --endpoint ${url} --region eu-west-1`
  t.is((await run(data, 'pkcs11', line)).code, 0)
  t.like(written(data, 'pkcs11'), {
    clusters: [
      {
        type: 'hsm2m.medium',
        cluster: { cluster_id: 'cluster-aaaaaaaaaaa', servers: servers('10.0.1.5', '10.0.3.5') },
      },
    ],
  })
  t.is(asked[0]?.body, '{"Filters":{"clusterIds":["cluster-aaaaaaaaaaa"]}}')
  t.is(asked[0]?.headers['x-amz-target'], 'BaldrApiService.DescribeClusters')
  t.regex(
    String(asked[0]?.headers['authorization']),
    /^AWS4-HMAC-SHA256 Credential=hsmlab\/\d{8}\/eu-west-1\/cloudhsm\/aws4_request, SignedHeaders=content-type;host;x-amz-date;x-amz-target, Signature=[0-9a-f]{64}$/,
  )
})

test('endpoint errors, unknown clusters and unreachable endpoints are reported', async (t) => {
  const data = temporaryFolder(t)
  const refusing = await endpoint(t, 400, { __type: 'CloudHsmAccessDeniedException', Message: 'no' })
  const empty = await endpoint(t, 200, { Clusters: [] })
  const garbled = await endpoint(t, 200, { Clusters: 1 })
  const id = '--cluster-id cluster-aaaaaaaaaaa'
  const said = async (url: string) => (await run(data, 'pkcs11', `${id} --endpoint ${url}`)).said
  t.is(await said(refusing.url), `error: ${refusing.url} answered 400: CloudHsmAccessDeniedException: no\n`)
  t.is(await said(empty.url), 'error: There is no cluster cluster-aaaaaaaaaaa in us-east-1\n')
  t.regex(await said(garbled.url), /did not answer like the CloudHSM API/)
  t.regex(await said('http://127.0.0.1:1'), /does not answer\. Start hsmlab/)
  t.regex((await run(data, 'pkcs11', id)).said, /There is no AWS endpoint to ask\. Start hsmlab/)
})

test('clusters can be added and removed, and with several clusters new addresses need a cluster id', async (t) => {
  const data = temporaryFolder(t)
  const add = (letter: string, address: string) =>
    run(data, 'pkcs11', `add-cluster --cluster-id cluster-${letter.repeat(11)} -a ${address}`)
  t.is((await add('a', '10.0.1.1')).code, 0)
  t.is((await add('b', '10.0.1.2')).code, 0)
  t.regex((await add('b', '10.0.1.2')).said, /is already configured/)
  const ids = () =>
    (written(data, 'pkcs11') as { clusters: { cluster: { cluster_id?: string } }[] }).clusters.map(
      ({ cluster }) => cluster.cluster_id,
    )
  t.deepEqual(ids(), ['cluster-aaaaaaaaaaa', 'cluster-bbbbbbbbbbb'])
  t.regex((await run(data, 'pkcs11', '-a 10.0.0.1')).said, /use add-cluster/)
  t.is((await run(data, 'pkcs11', '--disable-key-availability-check')).code, 0)
  t.is((await run(data, 'pkcs11', 'remove-cluster --cluster-id cluster-aaaaaaaaaaa')).code, 0)
  t.deepEqual(ids(), ['cluster-bbbbbbbbbbb'])
  t.is((await run(data, 'pkcs11', 'remove-cluster --cluster-id cluster-aaaaaaaaaaa')).code, 1)
})

test('the default cluster stays configured when another cluster is added', async (t) => {
  const data = temporaryFolder(t)
  const [first] = described.Clusters
  const clusters = [
    { ...first, ClusterId: 'cluster-ccccccccccc', State: 'ACTIVE', CreateTimestamp: 3 },
    { ...first, ClusterId: 'cluster-bbbbbbbbbbb', State: 'ACTIVE', CreateTimestamp: 2 },
    { ...first, ClusterId: 'cluster-ddddddddddd', State: 'DELETED', CreateTimestamp: 1 },
  ]
  const { url } = await endpoint(t, 200, { Clusters: clusters })
  await run(data, 'pkcs11', '--enable-certificate-storage')
  t.is((await run(data, 'pkcs11', `add-cluster --cluster-id cluster-ccccccccccc --endpoint ${url}`)).code, 0)
  t.like(written(data, 'pkcs11'), {
    clusters: [
      { cluster: { cluster_id: 'cluster-bbbbbbbbbbb', options: { enable_certificate_storage: true } } },
      { cluster: { cluster_id: 'cluster-ccccccccccc' } },
    ],
  })
})

test('an option applies to the named cluster, or to all clusters if none is named', async (t) => {
  const data = temporaryFolder(t)
  for (const letter of ['a', 'b']) {
    await run(
      data,
      'pkcs11',
      `add-cluster --cluster-id cluster-${letter.repeat(11)} -a 10.0.0.1 --aes-key-wrap-mapping`,
    )
  }
  const change = (line: string) => run(data, 'pkcs11', line)
  const options = () =>
    (written(data, 'pkcs11') as { clusters: { cluster: { options: object } }[] }).clusters.map(
      ({ cluster }) => cluster.options,
    )
  const added = { disable_key_availability_check: false, aes_key_wrap_mapping: 'no-pad' }
  t.deepEqual(options(), [added, added])
  t.is((await change('--cluster-id cluster-bbbbbbbbbbb -a 10.0.0.1 --enable-ecdh-without-kdf')).code, 0)
  t.deepEqual(options(), [added, { ...added, ecdh_without_kdf: true }])
  t.is((await change('--aes-key-wrap-mapping zero-pad')).code, 0)
  t.like(options(), [{ aes_key_wrap_mapping: 'zero-pad' }, { aes_key_wrap_mapping: 'zero-pad' }])
  t.is((await change('--aes-key-wrap-mapping some')).code, 2)
})

test('setting new addresses removes the previous cluster id', async (t) => {
  const data = temporaryFolder(t)
  await run(data, 'cli', 'add-cluster --cluster-id cluster-aaaaaaaaaaa -a 10.0.1.1')
  await run(data, 'cli', '-a 10.0.9.9')
  t.notRegex(readFileSync(fileOf(data, 'cli'), 'utf8'), /cluster_id/)
})

test('help lists the options of its tool', async (t) => {
  const data = temporaryFolder(t)
  for (const line of ['--help', '-h', '']) {
    const { code, said } = await run(data, 'pkcs11', line)
    t.is(code, 0)
    t.regex(said, /Usage: configure-pkcs11 \[OPTIONS\]/)
    t.regex(said, /-a, --addresses <IP>\.\.\./)
    t.regex(said, /add-cluster/)
  }
})

test('the clients for OpenSSL and Java have settings of their own, with one cluster', async (t) => {
  const data = temporaryFolder(t)
  for (const tool of ['jce', 'dyn', 'openssl-provider', 'ksp'] as const) {
    t.is((await run(data, tool, '-a 10.0.1.12 --disable-key-availability-check')).code, 0)
    t.like(written(data, tool), {
      clusters: [{ cluster: { servers: servers('10.0.1.12'), options: { disable_key_availability_check: true } } }],
      logging: { log_file: join(data, 'run', `cloudhsm-${tool}.log`) },
    })
    t.is((await run(data, tool, 'add-cluster --cluster-id cluster-aaaaaaaaaaa')).code, 2)
    t.notRegex((await run(data, tool, '--help')).said, /add-cluster/)
  }
})

test('only configure-jce has the option that allows clear key extraction', async (t) => {
  const data = temporaryFolder(t)
  const option = '--enable-clear-key-extraction-in-software'
  t.is((await run(data, 'jce', option)).code, 0)
  t.like(written(data, 'jce'), {
    clusters: [{ cluster: { options: { enable_clear_key_extraction_in_software: true } } }],
  })
  t.is((await run(data, 'pkcs11', option)).code, 2)
})

test('an address selects one cluster in any spelling, and add-cluster gives its entry the id', async (t) => {
  const [a, b] = ['cluster-aaaaaaaaaaa', 'cluster-bbbbbbbbbbb']
  const clone = { ClusterId: b, Hsms: [{ EniIp: '10.0.1.5', State: 'ACTIVE' }] }
  const { url } = await endpoint(t, 200, { Clusters: [...described.Clusters, clone] })
  const data = temporaryFolder(t)
  for (const folder of [data, join(data, 'client')]) {
    const configure = (line: string) => run(data, 'cli', line, { AWS_ENDPOINT_URL: url, HSMLAB_DATA: folder })
    const text = () => readFileSync(fileOf(folder, 'cli'), 'utf8')
    t.regex((await configure('-a 10.0.1.5')).said, /^error: .*several clusters. Add --cluster-id/)
    t.like(await configure(`-a 10.0.1.5 --cluster-id ${b}`), { code: 0 })
    t.like(await configure('-a 10.0.1.5 FD00::3:0:0:0:5'), { code: 0 })
    t.regex(text(), /"10\.0\.3\.5"/)
    t.is(text().includes('cluster_id_inferred'), folder !== data)
    t.like(await configure(`add-cluster --cluster-id ${a}`), { code: 0 })
    t.deepEqual(text().match(/"cluster(?:_id\w*)?"/g), ['"cluster"', '"cluster_id"'])
  }
})
