import { generateKeyPairSync } from 'node:crypto'
import test from 'ava'
import { chainOf, first, second, signedBy, status } from '../support/audit-chain.ts'
import { controlledBy } from '../support/control-server.ts'
import { hsmlab } from '../support/run-hsmlab.ts'

test("audit show prints only CloudHSM's log format for a single HSM", async (t) => {
  const { data, shown } = await controlledBy(t, status)
  shown.records.push(...chainOf(first, 2, 1).log, ...chainOf(second, 1, 1).log)
  const { code, output } = await hsmlab(data, `audit show --hsm ${first} --from 1`)
  t.is(code, 0)
  t.is(
    output,
    `Time: 05/17/26 09:00:01.250001, usecs:1779008401250001
Sequence No : 0x1
Reboot counter : 0x107
Command Type(hex) : CN_MGMT_CMD (0x0)
Opcode : CN_LOGIN (0xd)
Session Handle : 0x7014006
Response : 0:HSM Return: SUCCESS
Log type : MGMT_USER_DETAILS_LOG (2)
User Name : alice
User Type : CN_CRYPTO_USER (1)
`,
  )
})

test("audit show merges several HSMs by time, and prints the HSM's name at each switch", async (t) => {
  const { data, shown } = await controlledBy(t, status)
  shown.records.push(...chainOf(first, 2, 1_000_000).log, ...chainOf(second, 1, 1).log)
  const { output } = await hsmlab(data, 'audit show')
  t.deepEqual(output.match(/^(?:# .*|Sequence No.*)$/gm), [
    `# ${first}`,
    'Sequence No : 0x0',
    `# ${second}`,
    'Sequence No : 0x0',
    `# ${first}`,
    'Sequence No : 0x1',
  ])
})

test('audit show --json prints one chained record per line', async (t) => {
  const { data, shown } = await controlledBy(t, status)
  const { log } = chainOf(first, 3, 1)
  shown.records.push(...log)
  const { output } = await hsmlab(data, 'audit show --json')
  t.deepEqual(
    output
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as unknown),
    log,
  )
})

test('audit tail prints the newest records, and then each new record once', async (t) => {
  const { data, shown } = await controlledBy(t, status)
  const { log } = chainOf(first, 5, 1)
  shown.records.push(...log.slice(0, 3))
  let interrupt = (): void => {}
  const tailing = hsmlab(data, 'audit tail -n 1 --json', {
    onStopSignal: (run) => (interrupt = run),
    onOutput: (text) => text.includes('"sequence":4') && interrupt(),
  })
  while (shown.follower === undefined) await new Promise(setImmediate)
  shown.follower(log.slice(2, 4))
  shown.follower(log.slice(4))
  const { code, output } = await tailing
  t.is(code, 0)
  t.deepEqual(output.match(/"sequence":\d/g), ['"sequence":2', '"sequence":3', '"sequence":4'])
})

test('audit verify checks the records against the hash chain and the signature', async (t) => {
  const { data, shown } = await controlledBy(t, status)
  const { privateKey, publicKey } = generateKeyPairSync('ed25519')
  const { log, head } = chainOf(first, 4, 1)
  shown.records.push(...log)
  shown.heads.push(signedBy(head, privateKey, publicKey))
  // This instance has only the audit sink's records, which are not enough for a pass.
  const signed = await hsmlab(data, 'audit verify')
  t.is(signed.code, 4)
  t.regex(signed.output, /^hsm-a+ {2}4 records, signed by the HSM: NOT CHECKED\n {2}The HSM's own log/)

  shown.records.splice(1, 1)
  const removed = await hsmlab(data, 'audit verify')
  t.is(removed.code, 4)
  t.regex(removed.output, /NOT INTACT\n {2}record 0x1 removed\n/)

  shown.records.length = 0
  const cut = await hsmlab(data, 'audit verify --json')
  t.is(cut.code, 4)
  t.like(cut.json, {
    sound: false,
    hsms: [
      {
        hsmId: first,
        records: 0,
        signedUpTo: 4,
        forgedHeads: 0,
        findings: [{ _tag: 'LogCut', from: 0, to: 3 }],
      },
    ],
  })
})

test('audit verify rejects a log head that the HSM did not sign', async (t) => {
  const { data, shown } = await controlledBy(t, status)
  const { privateKey } = generateKeyPairSync('ed25519')
  const { publicKey } = generateKeyPairSync('ed25519')
  const { log, head } = chainOf(first, 2, 1)
  shown.records.push(...log)
  shown.heads.push(signedBy(head, privateKey, publicKey), {
    head,
    identityKey: 'AAAA' as never,
    signature: 'AAAA' as never,
  })
  const { code, output } = await hsmlab(data, 'audit verify')
  t.is(code, 4)
  t.regex(output, /of which the HSM has signed 0 so far: NOT INTACT\n {2}a head is not signed by the HSM/)
})
