import { mkdir, symlink, writeFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import { ownProgram, type Program } from '@hsmlab/ports/programs'
import { hsmsOf, succeeds } from '../support/cluster.ts'
import { type Arguments, type Instance, makeHome, PIN, startInstance } from '../support/instance.ts'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'

const NEVER_DIALLED = /10\.0\.1\.10 port 2223: this is the address of a simulated HSM, which is never dialled/
/** In a namespace without a route, this error shows that the client has tried to connect. */
const DIALLED = /unreachable|ENETUNREACH/i

/** Installs the client. Its programs run in a network namespace without a route, so that no test can reach a real address. */
const isolatedClient = async (t: ExecutionContext, instance: Instance) => {
  const { file, data } = instance
  if (!hasTools(t, 'unshare', 'pkcs11-tool', 'libhsmlab_pkcs11.so')) return undefined
  t.is((await instance.hsmlab('install-client', '--prefix', file('client'))).status, 0)
  await symlink(`${data}/customerCA.crt`, file('client/etc/customerCA.crt'))
  await mkdir(file('elsewhere'))
  const isolated = async (program: Program, args: Arguments, variables: NodeJS.ProcessEnv): Promise<string> => {
    const env = { PATH: process.env['PATH'], ...variables }
    return (await run(toolOf(t, 'unshare'), ['-rn', program, ...args], { cwd: file('elsewhere'), env })).text
  }
  const own = (name: string): Program => ownProgram(file(`client/bin/${name}`))
  const listing = ['--module', file('client/lib/libcloudhsm_pkcs11.so'), '--login', '--pin', PIN, '--list-slots']
  return {
    isolated,
    configure: (...args: Arguments) =>
      Promise.all(['configure-cli', 'configure-pkcs11'].map((name) => isolated(own(name), args, {}))),
    outputs: (variables: NodeJS.ProcessEnv = {}) =>
      Promise.all([
        isolated(own('cloudhsm-cli'), ['user', 'list'], variables),
        isolated(toolOf(t, 'pkcs11-tool'), listing, variables),
      ]),
  }
}

test.serial("an HSM's address is resolved through hsmlab or refused, and dialled only as a listener", async (t) => {
  const instance = await startInstance(t, { args: ['--strict'] })
  const client = await isolatedClient(t, instance)
  if (client === undefined) return
  const { configure, outputs } = client
  const allMatch = (texts: ReadonlyArray<string>, pattern: RegExp): void => {
    for (const text of texts) t.regex(text, pattern)
  }
  const works = /"username": "user1"|token label/

  allMatch(await configure('-a', '10.0.1.10', '--listener'), /^Wrote \S+\n$/)
  allMatch(await outputs(), DIALLED)
  await configure('-a', '192.168.7.10')
  allMatch(await outputs(), DIALLED)

  await configure('-a', '::ffff:10.0.1.10')
  allMatch(await outputs(), NEVER_DIALLED)
  allMatch(await configure('-a', '10.0.1.10'), /programs never dial 10\.0\.1\.10/)
  allMatch(await outputs(), NEVER_DIALLED)
  allMatch(await outputs({ AWS_ENDPOINT_URL: 'http://10.0.1.10:4580' }), DIALLED)
  allMatch(await outputs({ HSMLAB_DATA: instance.data }), works)
  await symlink(instance.data, instance.file('elsewhere/.hsmlab'))
  allMatch(await outputs(), works)

  const [first] = await hsmsOf(instance)
  await succeeds(t, instance, 'chaos', 'replace-hsm', first?.hsmId ?? '')
  allMatch(await outputs(), /has a configured address \(10\.0\.1\.10\)/)
})

const SIMULATED = `10.0.1.4 10.0.15.254 010.000.001.010 10.0.266 167772426 0xa.0.1.0xA ::ffff:10.0.1.10 ::FFFF:a00:10a
  0:0:0:0:0:ffff:10.0.1.10 FD00:0:0:1::A fd00::1:0:0:0:a fd00:0000:0000:0015:0000:0000:0000:00fe [fd00:0:0:1::a]
  fd00:0:0:1::0.0.0.10 fd00:0:0:1::a%1`.split(/\s+/)
const LISTENERS = '10.0.0.10 10.0.1.3 10.0.1.255 10.0.16.10 110.0.1.10 fd00::a fd00:0:0:a::a fd00:0:0:1::10a'.split(' ')

test.serial('the C module, the jar and the CLI recognize the same addresses in every spelling', async (t) => {
  const instance = await startInstance(t)
  const client = await isolatedClient(t, instance)
  if (client === undefined || !hasTools(t, 'cloudhsm-jce.jar')) return
  const addresses = [...SIMULATED, ...LISTENERS]
  const [path, hsm_ca_file] = [instance.file('own.cfg'), `${instance.data}/customerCA.crt`]
  // The module prints equal messages only once.
  const servers = addresses.map((hostname, i) => ({ hostname, port: 2223 + i }))
  await writeFile(
    path,
    JSON.stringify({ clusters: [{ cluster: { hsm_ca_file, servers } }], logging: { log_file: instance.file('log') } }),
  )
  const java = ['-cp', toolOf(t, 'cloudhsm-jce.jar'), `${root}/test/jce/CloudHsmClusters.java`]
  for (const output of [
    ...(await client.outputs({ CLOUDHSM_CONFIG_FILENAME: path })),
    await client.isolated(toolOf(t, 'java'), [...java, ...addresses.map((one) => `any,${one},${hsm_ca_file}`)], {}),
  ]) {
    const reasons = output.split(/ port \d+/).slice(1)
    t.true(reasons.length >= addresses.length, output)
    t.deepEqual(
      addresses.filter((_, i) => reasons[i]?.includes('never dialled')),
      SIMULATED,
      output,
    )
  }
})

/** Defines `check PATTERN ADDRESS…`: it writes a settings file by hand, and expects the pattern from the three clients. */
const CHECK = `check() {
  pattern=$1; shift; servers=$(printf '{"hostname":"%s"},' "$@")
  echo '{"clusters":[{"cluster":{"servers":['"\${servers%,}"']}}]}' > client/etc/own.cfg
  for client in 'client/bin/cloudhsm-cli user list' 'pkcs11-tool --module client/lib/libcloudhsm_pkcs11.so -L' \\
    "$JAVA -XX:TieredStopAtLevel=1 -cp .:client/java/* CloudHsmClusters file"; do
    CLOUDHSM_CONFIG_FILENAME=client/etc/own.cfg $client > output 2>&1 || true
    grep -Eq "$pattern" output || { echo "$client with $*: expected $pattern"; cat output; exit 1; }
  done
}`

test.serial('clients reach the listener at its own address, and resolve HSM addresses there', async (t) => {
  if (!hasTools(t, 'unshare', 'aws', 'busybox', 'pkcs11-tool', 'libhsmlab_pkcs11.so', 'cloudhsm-jce.jar')) return
  const { folder: cwd } = await makeHome(t)
  const script = `${PROGRAMS_ON_PATH}
    ${CHECK}
    set -e; "$1" ip link set lo up; "$1" ip addr add 10.0.9.7/32 dev lo
    printf '127.0.0.1 localhost region\\n10.0.9.7 client-proxy\\n' > hosts; "$1" mount --bind hosts /etc/hosts
    trap 'hsmlab down --data data' EXIT
    hsmlab up --detach --strict --data data --port 4580 --listen 10.0.9.7
    hsmlab install-client --prefix client; cp data/customerCA.crt client/etc
    client/bin/configure-cli -a 10.0.9.7; HSMLAB_DATA=data client/bin/cloudhsm-cli user list
    $JAVA -m jdk.compiler/com.sun.tools.javac.Main -cp "$2" -d . "$3"
    works='"user1"|token label|^\\[]$'
    check "$works" 10.0.9.7
    check 'never dialled.*HSMLAB_LISTENER or AWS_ENDPOINT_URL' fd00:0:0:1::a

    export AWS_ENDPOINT_URL=http://10.0.9.7:4580
    check "$works" 10.0.1.99 10.0.2.10
    check 'has a configured address .10.0.1.99' 10.0.1.99
    export AWS_ENDPOINT_URL=http://region:4580
    check "$works" fd00:0:0:1::a
    client/bin/configure-cli -a 10.0.1.10; grep client-proxy client/etc/cloudhsm-cli.cfg
    HSMLAB_LISTENER=10.0.9.7 check 'has a configured address .172.31.0.10' 172.31.0.10
    HSMLAB_LISTENER=localhost:2224 check 'resolved at localhost port 2224' 10.0.1.10

    aws() { "$AWS" --endpoint-url "$AWS_ENDPOINT_URL" --region us-east-1 --output text "$@"; }
    vpc=$(aws ec2 create-vpc --cidr-block 172.20.0.0/16 --query Vpc.VpcId)
    subnet=$(aws ec2 create-subnet --vpc-id $vpc --cidr-block 172.20.32.0/20 --availability-zone us-east-1a --query Subnet.SubnetId)
    aws cloudhsmv2 create-cluster --hsm-type hsm2m.medium --mode FIPS --subnet-ids $subnet
    check 'has a configured address .172.20.47.9' 172.20.47.9
    check 'unreachable|ENETUNREACH' 172.20.48.9
    unset AWS_ENDPOINT_URL; ln -s data .hsmlab
    until [ -f data/clusters/hsm-subnets ]; do sleep 0.1; done
    check 'has a configured address .fd00:0:0:47::9' FD00:0:0:47:0:0:0:9

    rm client/etc/customerCA.crt
    check 'has no CA certificate' 10.0.1.10
    client/bin/configure-cli -a 10.0.1.10; test ! -f client/etc/customerCA.crt
    export HSMLAB_CLUSTER_ID=$(grep -Eo 'cluster-[a-z2-7]{11}' client/etc/cloudhsm-cli.cfg)
    client/bin/configure-cli -a 10.0.1.10; sed -i 3d client/etc/customerCA.crt
    client/bin/configure-cli -a 10.0.1.10; check "$works" 10.0.1.10
    client/bin/configure-cli --client-key-hsm-tls-file hosts 2>&1 | grep '^error: .* in the same command'`
  const files = [toolOf(t, 'busybox'), toolOf(t, 'cloudhsm-jce.jar'), `${root}/test/jce/CloudHsmClusters.java`]
  const env = {
    PATH: process.env['PATH'],
    AWS: toolOf(t, 'aws'),
    AWS_ACCESS_KEY_ID: 'test',
    AWS_SECRET_ACCESS_KEY: 'test',
    JAVA: toolOf(t, 'java'),
    HSM_USER: 'user1',
    HSM_PASSWORD: 'password1',
  }
  const { status, text } = await run(toolOf(t, 'unshare'), ['-rnm', 'sh', '-c', script, 'sh', ...files], { cwd, env })
  t.is(status, 0, text)
})
