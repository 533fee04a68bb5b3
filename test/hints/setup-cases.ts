import { ownAddress } from '../support/network.ts'
import type { HintCase } from './hint-case.ts'

const ADDRESS = ownAddress()
const LISTEN = ['--listen', ADDRESS]
const CLIENT_FILES = '--client-cert-hsm-tls-file $PWD/app.crt --client-key-hsm-tls-file $PWD/app.key'
const LOSE_TWO_ZONES = 'hsmlab chaos kill-az us-east-1a; hsmlab chaos kill-az us-east-1b'

/** hsmlab's module refuses these calls itself. With p11-kit's module the server does. */
const pinCases = (module: string, source: string): ReadonlyArray<HintCase> => {
  const common = { source, tools: ['p11-kit-client.so'], setup: 'build_program' } as const
  return [
    {
      ...common,
      title: `C_InitPIN through ${module}`,
      command: 'cloudhsm-cli user create',
      call: `echo init-pin | M=$${module} ./program`,
      follow: 'admin hint USER=bob --password password2',
      outcome: 'bob p11 -O',
    },
    {
      ...common,
      title: `C_SetPIN through ${module}`,
      command: 'cloudhsm-cli user change-password',
      call: `echo set-pin | M=$${module} ./program`,
      follow: 'hint USER=user1 --password password2',
      outcome: 'CLOUDHSM_PIN=user1:password2 p11 -O',
    },
  ]
}

const addressCases = (client: string, source: string, call: string): ReadonlyArray<HintCase> =>
  Object.entries({
    'a new client': 'go_remote',
    'a client without servers': `go_remote; remove_servers ${client}`,
  }).map(([title, setup]) => ({
    title,
    command: `configure-${client} -a`,
    source,
    up: LISTEN,
    tools: client === 'jce' ? ['cloudhsm-jce.jar'] : [],
    setup,
    call,
    follow: `hint ADDRESS=${ADDRESS}`,
  }))

const CLUSTER_STEPS = [
  ['create_cluster', 'aws cloudhsmv2 create-cluster'],
  ['initialize_cluster', 'aws cloudhsmv2 initialize-cluster'],
  ['activate_cluster', 'cloudhsm-cli cluster activate'],
] as const

const clusterCases = (): ReadonlyArray<HintCase> => {
  const lines = CLUSTER_STEPS.map((step) => step.join(' '))
  return CLUSTER_STEPS.map(([step, command], index) => ({
    title: 'an unfinished cluster',
    command,
    source: 'client-proxy/src/why-no-cluster.ts',
    up: ['--empty'],
    tools: ['aws'],
    setup: lines.slice(0, index).join('\n'),
    call: 'pkcs11-tool --module $M --list-mechanisms',
    follow: [`${step} hint`, ...lines.slice(index + 1)].join('\n'),
  }))
}

/** Hints about clusters, users and connections. */
export const SETUP_CASES: ReadonlyArray<HintCase> = [
  ...clusterCases(),
  ...pinCases('HSMLAB_PKCS11_MODULE', 'pkcs11-module/native/functions.c'),
  ...pinCases('P11_KIT_MODULE', 'pkcs11-server/src/p11-kit/served-calls.ts'),
  ...addressCases('cli', 'cloudhsm-cli/src/cloudhsm/dial-proxy.ts', 'cloudhsm-cli user list'),
  ...addressCases('jce', 'jce-provider/java/hsmlab/client/Network.java', 'jce find'),
  {
    title: 'a locked user',
    command: 'cloudhsm-cli user change-password',
    source: 'domain/src/hsm/decide-users.ts',
    setup: 'for _ in 1 2 3 4 5 6 7; do ! CLOUDHSM_PIN=user1:password2 p11 -O; done',
    call: 'p11 -O',
    follow: 'admin hint --password password1',
  },
  {
    title: 'a key on one HSM',
    command: 'configure-cli --disable-key-availability-check',
    source: 'client/src/failure.ts',
    setup: `ec sign=true; ${LOSE_TWO_ZONES}`,
    call: 'sign',
  },
  {
    title: 'a new key with one HSM',
    command: 'configure-cli --disable-key-availability-check',
    setup: LOSE_TWO_ZONES,
    call: 'ec',
  },
  {
    title: 'a new key of a PKCS#11 program with one HSM',
    command: 'configure-pkcs11 --disable-key-availability-check',
    setup: LOSE_TWO_ZONES,
    call: 'p11 --keygen --key-type AES:32 --private --sensitive',
  },
  {
    title: 'a program without a client certificate',
    command: 'configure-pkcs11 --client-cert-hsm-tls-file',
    up: LISTEN,
    setup: `certificate ca; certificate app -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE
      admin cloudhsm-cli cluster mtls register-trust-anchor --path ca.crt
      configure-cli ${CLIENT_FILES}; configure-pkcs11 ${CLIENT_FILES}
      admin cloudhsm-cli cluster mtls set-enforcement --level cluster
      go_remote; configure-pkcs11 -a ${ADDRESS} --log-type term; M=$PWD/client/lib/libcloudhsm_pkcs11.so`,
    call: 'p11 -O',
    follow: 'hint FILE=$PWD/app.crt FILE=$PWD/app.key',
  },
  {
    title: 'a stale address',
    command: 'configure-pkcs11 --cluster-id',
    up: ['--strict'],
    setup: `configure-pkcs11 -a 10.0.1.10
      hsmlab chaos replace-hsm "$(hsmlab status --json | grep -o 'hsm-[a-z2-7]\\{11\\}' | head -n 1)"`,
    call: 'p11 -O',
  },
  {
    title: 'the CA of another cluster',
    command: 'configure-pkcs11 --hsm-ca-cert',
    up: ['--strict'],
    setup: 'certificate other; configure-pkcs11 -a 10.0.1.10 --hsm-ca-cert other.crt',
    call: 'p11 -O',
    follow: 'hint FILE="$CA"',
  },
  {
    title: 'the id of an unknown cluster',
    command: 'configure-pkcs11 --cluster-id',
    setup: 'configure-pkcs11 -a 10.0.1.99 --cluster-id cluster-aaaaaaaaaaa',
    call: 'p11 -O',
    follow: `hint ID="$(hsmlab status --json | grep -o 'cluster-[a-z2-7]\\{11\\}' | head -n 1)"`,
  },
  {
    title: 'one of several clusters without its id',
    command: 'configure-cli add-cluster',
    up: ['--strict'],
    setup: `configure-cli -a 10.0.1.10; configure-cli add-cluster -a 10.0.1.99 --cluster-id cluster-aaaaaaaaaaa
      id=$(hsmlab status --json | grep -o 'cluster-[a-z2-7]\\{11\\}' | head -n 1)`,
    call: 'cloudhsm-cli user list --cluster-id "$id"',
  },
  {
    title: 'a mass start',
    command: 'hsmlab chaos',
    source: 'client-proxy/src/admit-program.ts',
    setup: 'hsmlab chaos mass-start',
    call: 'p11 -O',
  },
  {
    title: "Java's client key in PKCS#1",
    command: 'openssl pkcs8',
    source: 'jce-provider/java/hsmlab/client/ClientCertificate.java',
    up: LISTEN,
    tools: ['cloudhsm-jce.jar'],
    setup: `certificate app; go_remote; configure-jce -a ${ADDRESS} ${CLIENT_FILES}
      openssl rsa -in app.key -traditional -outform DER -out old; cp old app.key`,
    call: 'jce find',
    follow: 'hint NEW_KEY=app.key KEY=old',
  },
  {
    title: 'an instance that does not listen',
    command: 'hsmlab up',
    source: 'pkcs11-module/native/network.c',
    setup: `hsmlab up --detach --port 0 --data other; go_remote; cp other/customerCA.crt client/etc/
      configure-pkcs11 -a ${ADDRESS} --log-type term; M=$PWD/client/lib/libcloudhsm_pkcs11.so`,
    call: 'p11 -O',
    follow: `hsmlab down --data other; HINT=\${HINT%% run there*} hint ${ADDRESS} --detach --port 0 --data other`,
  },
  {
    title: 'a configure tool without hsmlab',
    command: 'hsmlab up',
    source: 'cloudhsm-cli/src/configure/reach.ts',
    setup: `export HSMLAB_DATA=$PWD/other
      cluster=$(hsmlab up --detach --port 0 --json | grep -o 'cluster-[a-z2-7]\\{11\\}' | tail -n 1); hsmlab down`,
    call: 'env -u AWS_ENDPOINT_URL configure-cli --cluster-id $cluster',
    follow: 'hint --detach --port 0',
  },
]
