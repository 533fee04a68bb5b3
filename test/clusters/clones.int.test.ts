import { writeFile } from 'node:fs/promises'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { withAwsCli } from '../aws-api/with-aws-cli.ts'
import { ADMIN, type CliLogin, bin, dataOf, USER1, startInstance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { makeClone, onBoth } from './clones-setup.ts'

type Key = Readonly<{ 'key-reference': string; 'key-info': Readonly<Record<string, unknown>> }>

const ALICE: CliLogin = { role: 'crypto-user', pin: 'alice:password2' }

/** The clone has two HSMs, and gets its third. */
const ON_CLONE = `
name: clone
duration: 1s
setup: { keys: [{ name: k }] }
timeline: [{ at: 0s, do: create-hsm, zone: zone-3 }]
assertions: [{ key: { key: k, on: all } }, { hsms: { active: 3 } }]
`

test.serial(
  'keys and users can be replicated to a cloned cluster, also after they were deleted from the clone, and a scenario follows its clients there',
  async (t) => {
    const instance = withAwsCli(t, await startInstance(t))
    if (instance === undefined) return
    const [source, clone] = await makeClone(instance)
    const cli = async <A>(as: CliLogin, line: string, code = 0): Promise<A> => {
      const result = await instance.cloudhsmCli(as, ...line.split(' '))
      t.is(result.status, code, `${line}: ${result.text}`)
      return dataOf<A>(result)
    }
    const [here, there] = [`--cluster-id ${source}`, `--cluster-id ${clone}`]
    const between = `--source-cluster-id ${source} --destination-cluster-id ${clone}`
    t.regex(await cli(USER1, 'key list', 1), /^Several clusters are configured; choose one with --cluster-id/)

    const sign = '--attributes sign=true'
    const { key } = await cli<Readonly<{ key: Key }>>(
      USER1,
      `key generate-symmetric generic-secret --label mine --key-length-bytes 32 ${sign} ${here}`,
    )
    const replicate = `key replicate --filter attr.label=mine ${between}`
    t.regex(await cli(USER1, replicate, 1), /set DESTINATION_CLOUDHSM_ROLE .* and DESTINATION_CLOUDHSM_PIN/)
    const replicated = { key, message: 'Successfully replicated key' }
    t.deepEqual(await cli(onBoth(USER1), replicate), replicated)
    await cli(USER1, `key delete --filter attr.label=mine ${there}`)
    t.like(await cli(USER1, `key list --filter attr.label=mine ${there}`), { total_key_count: 0 })
    t.deepEqual(await cli(onBoth(USER1), replicate), replicated)
    t.like(await cli(USER1, `key list --filter key-reference=${key['key-reference']} ${there}`), { total_key_count: 1 })

    await cli(ADMIN, `user create --username alice --role crypto-user --password password2 ${here}`)
    await cli(ALICE, `key generate-symmetric aes --label hers --key-length-bytes 16 ${here}`)
    const hers = `key replicate --filter attr.label=hers ${between}`
    t.is(
      await cli(onBoth(ADMIN), hers, 1),
      'The crypto user alice does not exist on the destination cluster.',
      'an admin copies keys of others',
    )
    t.deepEqual(await cli(onBoth(ADMIN), `user replicate --username alice --role crypto-user ${between}`), {
      user: {
        username: 'alice',
        role: 'crypto-user',
        locked: 'false',
        mfa: [],
        quorum: [],
        'cluster-coverage': 'full',
      },
      message: 'Successfully replicated user',
    })
    const asAdmin = await cli<Readonly<{ key: Readonly<{ attributes: unknown }> }>>(onBoth(ADMIN), hers)
    t.deepEqual(asAdmin.key.attributes, { label: 'hers' }, 'an admin sees only the label')
    t.like(await cli(ALICE, `key list --filter attr.label=hers ${there}`), { total_key_count: 1 })

    // In interactive mode, the user logs in to both clusters.
    const login = 'login --username user1 --role crypto-user --password password1'
    const commandResult = await run(NODE, [bin('cloudhsm-cli'), 'interactive', '--cluster-id', source], {
      env: { ...process.env, HSMLAB_DATA: instance.data },
      input: [login, `${login} ${there}`, replicate, 'quit', ''].join('\n'),
    })
    t.regex(commandResult.text, /Successfully replicated key/)

    await instance.configure('configure-pkcs11', '--cluster-id', clone)
    const { text } = await instance.hsmlab('status')
    t.regex(text, new RegExp(`${source} .*\\n  Clients use this cluster: cli\\n`))
    t.regex(text, new RegExp(`${clone} .*\\n  Clients use this cluster: all`))
    await instance.configure('configure-cli', 'remove-cluster', '--cluster-id', source)
    await writeFile(instance.file('clone.yaml'), ON_CLONE)
    const scenario = await instance.hsmlab(
      'chaos',
      'run',
      instance.file('clone.yaml'),
      '--report',
      instance.file('reports'),
    )
    t.is(scenario.status, 0, scenario.text)
  },
)
