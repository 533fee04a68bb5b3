import { join } from 'node:path'
import test from 'ava'
import type { ClusterContents } from '@hsmlab/audit'
import type { FeedNotice, HsmlabEvent, KeyAttributes } from '@hsmlab/node-client/events'
import { NODE } from '@hsmlab/ports/programs'
import { typeErrors } from '../event-types/type-errors.ts'
import { variablesFor } from '../operator-api/remote-setup.ts'
import { agreement, hsmsOf, makeKey, replaceHsm } from '../support/cluster.ts'
import { ADMIN, type CliLogin, type PermanentInstance, startInstance, USER1 } from '../support/instance.ts'
import { read, root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { sharedOwner } from '../support/shared-instance.ts'

type Item = HsmlabEvent | FeedNotice

const PROGRAM = `import { events } from 'hsmlab/events'
  try {
    for await (const item of events(JSON.parse(process.argv[1]))) {
      console.log(JSON.stringify(item))
      if (item.type === 'CaughtUp') break
    }
  } catch ({ name, code }) {
    console.log(JSON.stringify({ name, code }))
  }`

const owner = sharedOwner(test)
let instance: PermanentInstance

/** Runs a program with the built package, which must exit by itself. */
const outputOf = async (program: string, options: object, env: NodeJS.ProcessEnv): Promise<string> => {
  const args = ['--input-type=module', '--eval', program, JSON.stringify(options)]
  const { status, stdout, text } = await run(NODE, args, { cwd: root, env })
  if (status !== 0) throw new Error(text)
  return stdout.toString().trim()
}

const itemsOf = async (options: object, env = instance.env): Promise<ReadonlyArray<Item>> =>
  (await outputOf(PROGRAM, options, env)).split('\n').map((line) => JSON.parse(line) as Item)

const isEvent = (item: Item): item is HsmlabEvent => 'data' in item

test.before(async (t) => {
  instance = await startInstance(owner, { permanent: true, args: ['--console-port', '0'] })
  const cli = async (as: CliLogin, line: string) => {
    const { status, text } = await instance.cloudhsmCli(as, ...line.split(' '))
    t.is(status, 0, text)
  }
  await cli(ADMIN, 'user create --username bob --role crypto-user --password password2')
  await cli(USER1, 'key generate-asymmetric-pair ec --curve secp256r1 --public-label pub --private-label signer')
  for (const label of ['old', 'gone']) await makeKey(t, instance, label)
  await cli(USER1, 'key set-attribute --filter attr.label=old --name label --value new')
  await cli(USER1, 'key share --filter attr.label=signer --username bob --role crypto-user')
  await cli(USER1, 'key delete --filter attr.label=gone')
  await agreement(instance, 3)
})

test.serial('the events of one change on three HSMs share an id', async (t) => {
  const counts = Map.groupBy((await itemsOf({ logs: ['hsm'] })).filter(isEvent), ({ data }) =>
    'changeId' in data ? data.changeId : undefined,
  )
  counts.delete(undefined)
  t.deepEqual(
    [...counts.values()].slice(-7).map((events) => `${events[0]?.type} ${events.length}`),
    [
      'UserCreated 3',
      'KeyPairGenerated 5',
      'KeyGenerated 3',
      'KeyGenerated 3',
      'KeyChanged 3',
      'KeyChanged 3',
      'KeyDeleted 3',
    ],
  )
})

test.serial(
  'the events have their declared types, and give each HSM the keys of replay, also after a replacement',
  async (t) => {
    await replaceHsm(t, instance, (await hsmsOf(instance))[0])
    const events = (await itemsOf({ all: true })).filter(isEvent)
    t.deepEqual(
      await typeErrors(
        t,
        events.map((event) => [`HsmlabEvent<'${event.type}'>`, event]),
      ),
      [],
    )
    const inventory = new Map<string, Map<string, KeyAttributes>>()
    for (const { log, type, data } of events) {
      const keys = inventory.getOrInsert(log, new Map())
      if ('attributes' in data) keys.set(data.keyReference, data.attributes)
      if (type === 'KeyPairGenerated') keys.set(data.publicKey.keyReference, data.publicKey.attributes)
      if (type === 'KeyDeleted' && 'keyReference' in data) keys.delete(data.keyReference)
      if (type === 'HsmZeroized') keys.clear()
    }
    const { contents } = await instance.asked<Readonly<{ contents: ReadonlyArray<ClusterContents> }>>('replay')
    const keys = new Map(contents[0]?.keys.map(({ id, fields }) => [id, fields]))
    t.is(keys.size, 3)
    t.deepEqual(
      new Map([...inventory].filter(([, each]) => each.size > 0)),
      new Map(contents[0]?.hsmIds.map((id) => [id, keys])),
    )
  },
)

test.serial('a program resumes at a cursor, also over TLS, and a wrong cursor, token or pin is an error', async (t) => {
  const types = ['KeyGenerated']
  const [first, ...rest] = (await itemsOf({ types })).filter(isEvent)
  const remote = await variablesFor(instance)
  for (const env of [instance.env, remote, { ...remote, HSMLAB_CA: join(instance.data, 'consoleCA.crt') }]) {
    const resumed = (await itemsOf({ types, after: first?.cursor }, env)).filter(isEvent)
    t.deepEqual(
      resumed.map(({ point }) => point),
      rest.map(({ point }) => point),
    )
  }
  for (const [code, options, more] of [
    ['CursorInvalid', { after: 'x' }, {}],
    ['Unauthorized', { token: 'a'.repeat(43) }, {}],
    ['CertificateRefused', {}, { HSMLAB_CA: `sha256:${'0'.repeat(64)}` }],
    ['CertificateRefused', {}, { HSMLAB_CA: '' }],
  ] as const)
    t.like(await itemsOf(options, { ...remote, ...more }), [{ name: 'EventsError', code }])
})

test.serial('the example of the reference prints the keys, and ends', async (t) => {
  const [, example = ''] = /^```js\n(.*?)^```/ms.exec(read('docs/audit/follow.md')) ?? []
  t.regex(await outputOf(example, {}, instance.env), /^created old on hsm-.*^deleted 0x/ms)
})
