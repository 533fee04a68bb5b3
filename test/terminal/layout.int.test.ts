import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { type Instance, startInstance } from '../support/instance.ts'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { onTerminal } from '../support/terminal.ts'
import { hasTools, toolOf } from '../support/tools.ts'

const LABEL = 'the key of the invoices, 請求書, of the second half of the year'

/** A revocation during an outage, a refused login, a KMS key in the cluster, and a restored key. */
const HISTORY = `set -e
CLOUDHSM_ROLE=admin CLOUDHSM_PIN=admin:password1 cloudhsm-cli user create --username bob --role crypto-user --password password2
cloudhsm-cli key generate-symmetric aes --label orders --key-length-bytes 32
cloudhsm-cli key generate-asymmetric-pair ec --curve secp256r1 --public-label '${LABEL}' --private-label '${LABEL}'
cloudhsm-cli key share --filter attr.label=orders --username bob --role crypto-user
hsmlab backup create
hsmlab chaos kill-az us-east-1b
cloudhsm-cli key unshare --filter attr.label=orders --username bob --role crypto-user
until hsmlab events --type OutageBegan | grep began; do sleep 0.2; done
hsmlab chaos heal
until hsmlab events --log us-east-1b | grep unshared; do sleep 0.2; done
! CLOUDHSM_PIN=bob:wrongpassword cloudhsm-cli key list
(cd '${root}' && node -e "const kms = require('@aws-sdk/client-kms'); new kms.KMS({ endpoint: '\${AWS_ENDPOINT_URL:?}' }).encrypt({ KeyId: 'alias/hsmlab', Plaintext: Buffer.alloc(1) })")
cloudhsm-cli key delete --filter attr.label=orders`

const SCENARIO = `name: a-short-outage-of-the-first-zone
duration: 1s
load: [{ name: signers, kind: sign-p256, rate: 20/s }]
`

const shell = async (t: ExecutionContext, { env, folder }: Instance, command: string): Promise<string> => {
  const { text } = await run(toolOf(t, 'bash'), ['-c', `${PROGRAMS_ON_PATH}\n${command}`], {
    cwd: folder,
    env: { ...env, CLOUDHSM_ROLE: 'crypto-user', CLOUDHSM_PIN: 'user1:password1' },
    millisMax: 180_000,
  })
  return text.replaceAll('\r', '')
}

/** The label has the only wide characters. */
const columnsOf = (line: string): number => line.replaceAll(/\p{Script=Han}/gu, '..').length

const COMMAND = /^ *(?:\w+:? +)?(?:CLOUDHSM_ROLE=\S+ \S+ cloudhsm-cli|aws-cloudhsm >|hsmlab chaos|\S+$)/

const tooWide = (text: string, columns: number): ReadonlyArray<string> =>
  text.split('\n').filter((line) => columnsOf(line) > columns && !COMMAND.test(line))

/** The titles of tables are left out, because a narrow table repeats them in each row. */
const wordsOf = (text: string): ReadonlyArray<string> =>
  text
    .replaceAll(/^ *[A-Z()][A-Z() ]+$|(?<= {2})[A-Z][a-z]+(?: \(?[a-z]+\)?)?:\s/gm, '')
    .split(/\s+/)
    .filter((word) => word !== '')
    .toSorted()

test('on a terminal, the commands of the history break no word, lose none, and keep commands whole', async (t) => {
  if (!hasTools(t, 'script', 'bash')) return
  const instance = await startInstance(t, { permanent: true })
  t.regex(await shell(t, instance, HISTORY), /Key deleted successfully/)
  const screen = async (command: string, columns = 80): Promise<string> => {
    const text = await shell(t, instance, `${onTerminal(`hsmlab ${command}`, columns)} 3>/dev/null`)
    t.deepEqual(tooWide(text, columns), [], command)
    return text
  }

  t.regex(await screen('backup restore latest --key orders --yes'), /is back in/)
  const printed = await shell(t, instance, 'hsmlab events --key orders')
  const at = /(\S+) +KeyDeleted/.exec(printed)?.[1]
  for (const command of [
    `replay --at ${at}`,
    `replay --diff 0 ${at}`,
    'audit key alias/hsmlab --all',
    'audit user user1',
    'audit inventory',
    'audit findings',
    'why',
    'backup show latest',
  ]) {
    const [narrow, piped] = await Promise.all([screen(command), shell(t, instance, `hsmlab ${command} 2>/dev/null`)])
    t.true(tooWide(piped, 80).length > 0, command)
    t.deepEqual(wordsOf(narrow), wordsOf(piped), command)
    for (const [line] of piped.matchAll(/(?:CLOUDHSM_ROLE=|hsmlab backup restore ).*/g))
      t.true(narrow.includes(line), line)
  }

  const events = await screen('events')
  t.is(events.match(/^\d{4}-\d\d-\d\d \(UTC\)$/gm)?.length, new Set(events.match(/^\d{4}-\d\d-\d\d/gm)).size)
  t.regex(events, /^[\d:.]{12} {2}FAULT {7}f1: kill-az us-east-1b, injected by a command$/m)
  t.regex(events, /^[\d:.]{12} {2}OUTAGE {6}began: /m)
  t.regex(events, /us-east-1b {2}"orders" unshared from bob, replicated from peer HSM/)
  t.regex(events, /us-east-1a {2}"orders" deleted by user1$/m)
  // While the clone exists, each event names its cluster. Only --all shows the clone's own events.
  const copiesAndClusters = (text: string) => {
    const copies = text
      .replaceAll(/\n +/g, ' ')
      .matchAll(/"orders" (?:restored|replicated).* with bob,.* in (cluster-\w+)/g)
    const clusters = [...copies].map(([, id]) => id)
    return [clusters.length, new Set(clusters).size]
  }
  t.deepEqual(copiesAndClusters(events), [3, 1])
  t.deepEqual(copiesAndClusters(await screen('events --all --key orders')), [4, 2])
  t.regex(await screen('events -n 1', 140), /hsm-\w+:\d+ +[A-Z]\w+ {2}|controller:\d+ +[A-Z]\w+ {2}/)
  t.regex(await screen('events --type FAULT --log FAULT --tail 1'), /^.*\n.*FAULT .* healed by a command\n$/)
  t.regex(await screen('events --log hsm-node-us-east-1b --since @1700000000'), /us-east-1b {2}"orders"/)
  t.is(await screen('replay --key orders'), await screen('events --key orders'))

  // The time of a line is precise enough to select the state before and after its event.
  const [, day] = /^(\S+) \(UTC\)$(?![^]*\(UTC\))/m.exec(events.slice(0, events.indexOf('"orders" unshared'))) ?? []
  const [, time] = /^(\S+) .*"orders" unshared/m.exec(events) ?? []
  const state = await screen(`replay --key orders --at ${day} ${time}`)
  t.regex(state, /owner: user1, shared-users: \[\][^]*differs in key .* orders\n +shared-users: \[bob\]/)
  t.notRegex(state, /invoices|Users of/)

  const json = await shell(t, instance, onTerminal('hsmlab events --json -n 2 --until now --since 1h'))
  t.is(json.match(/^\{.*\}$/gm)?.map((line) => JSON.parse(line) as unknown).length, 2)

  await writeFile(join(instance.folder, 'short.yaml'), SCENARIO)
  t.regex(await screen('chaos run short.yaml'), /PASSED/)
  const buggy = `node ${root}/examples/data-key/buggy.mjs`
  const search = `chaos explore --only persistent --only s3:GetObject --setup '${buggy}' -- ${buggy}`
  const found = await shell(
    t,
    instance,
    `cp ${root}/examples/data-key/*.yaml .; ${onTerminal(`hsmlab ${search}`)} 3>/dev/null`,
  )
  t.regex(found, /^ {3}Fix: {5}\S.*\n {12}\S/m)
  t.deepEqual(tooWide(found, 80), [])
})
