import { dirname } from 'node:path'
import test from 'ava'
import { followSection, followText } from '../support/page.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { startInstance } from '../support/instance.ts'
import { read, root } from '../support/repository.ts'
import { findTool } from '../support/tools.ts'
import { STORY, story, tableCommand, VARYING } from './readme-sections.ts'

test.serial('the commands of docs/aws/clusters.md create a cluster that generates keys', async (t) => {
  const instance = await startInstance(t, { args: ['--empty'] })
  const isFollowed = await followSection(t, instance, 'docs/aws/clusters.md', 'Create a cluster with the AWS CLI', {
    tools: ['aws', 'openssl', 'pkcs11-tool'],
    preparation: `PATH='${dirname(findTool('aws') ?? '/')}':$PATH`,
  })
  if (!isFollowed) return
  const { clusters } = await instance.status()
  t.deepEqual(
    clusters.map(({ state, hsms }) => [state, hsms.length]),
    [['ACTIVE', 2]],
  )
})

test('every section of the README that has commands is run by a test', (t) => {
  // CI and start-pages.long.ts run the commands above the first section.
  const [, ...sections] = read('README.md').split('\n## ')
  t.deepEqual(
    sections.filter((section) => section.includes('```')).map((section) => section.split('\n')[0]),
    [STORY],
  )
})

test("the README's commands for chaos tests and for the client proxy are those of their chapters", (t) => {
  for (const [chapter, folder] of Object.entries({ 'Chaos tests': 'chaos', Connect: 'connect' })) {
    for (const command of tableCommand(chapter).split(' && '))
      t.regex(read(`docs/${folder}/README.md`), new RegExp(`^(\\$ )?${command}`, 'm'))
  }
})

test.serial(
  "the README's key reaches the zone that was down, and returns from a backup after its deletion",
  async (t) => {
    const instance = await startInstance(t, { permanent: true })
    await followText(
      t,
      { data: instance.folder, env: { ...process.env, HSMLAB_DATA: instance.data } },
      'story',
      story(),
      {
        tools: ['script'],
        preparation: `cd '${root}'`,
        varying: VARYING,
        checks: `$ ${tableCommand('Replay and audit')}\nINTACT…`,
      },
    )
  },
)

test.serial('the manual mentions every warning of pkcs11-tool', async (t) => {
  const instance = await startInstance(t)
  const programs = systemPrograms(t, instance, 'libhsmlab_pkcs11.so')
  if (programs === undefined) return
  const { stderr } = await programs.asUser(
    '--keypairgen',
    '--private',
    '--key-type',
    'EC:prime256v1',
    '-a',
    'second',
    '-d',
    '02',
  )
  const warned = [...stderr.matchAll(/^warning: .*$/gm)].map(([line]) => line)
  t.true(warned.length > 0)
  const page = read('docs/operate/troubleshooting.md')
  for (const line of warned) {
    const [, attribute] = /C_GetAttributeValue\((\w+)\) failed: rv = CKR_ATTRIBUTE_TYPE_INVALID/.exec(line) ?? []
    t.true(page.includes(`\`${attribute}\``), line)
  }
})
