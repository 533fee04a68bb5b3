import { mkdir, readFile, symlink } from 'node:fs/promises'
import { delimiter } from 'node:path'
import test from 'ava'
import { NODE, SH } from '@hsmlab/ports/programs'
import { makeProject } from '../kits/project.ts'
import { ownNetwork } from '../support/own-network.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { ENTRY_POINTS, type EntryPoint } from './entry-points.ts'

/** Each setting, and its trace in the output of the probe. */
const SETTINGS = [
  ['region: eu-central-1', /"region": "eu-central-1"/],
  ['strict: true', /"strict": true/],
  ['mode: NON_FIPS', /"mode": "NON_FIPS"/],
  ['hsms: 2', /^HSMs: 2$/m],
  ['fixtures: keys.yaml', /"keys": 1/],
  ['copy-object: true', /"enable_copy_object": true/],
  ['iam: iam.json', /^access key: none$/m],
] as const

/** It fails, so that a scenario or a search ends after its first run. */
const PROBE = `#!/bin/sh
exec >"$SEEN"
hsmlab status --json
echo "HSMs: $(hsmlab status | grep -c 'hsm-.*ACTIVE')"
echo "access key: \${AWS_ACCESS_KEY_ID:-none}"
cat "$HSMLAB_DATA/etc/cloudhsm-pkcs11.cfg"
exit 1`

const { 'hsmlab env for GitHub': _sameAsEnv, ...OTHERS } = ENTRY_POINTS
const ALL: Readonly<Record<string, EntryPoint>> = {
  ...OTHERS,
  'the incidents': { line: 'hsmlab chaos run incidents -- "$PROBE"' },
  'startCluster in a run': { line: `hsmlab run -- ${ENTRY_POINTS['startCluster']?.line}` },
}

for (const [name, { line, files = {}, tool }] of Object.entries(ALL)) {
  test(`with ${name}, each setting of a project file applies in a subfolder, and an unused file is named`, async (t) => {
    if (!hasTools(t, 'root', 'busybox', ...(tool ? [tool] : []))) return
    const [{ file, write }, enter] = [await makeProject(t), await ownNetwork(t, toolOf(t, 'busybox'))]
    await write(
      'hsmlab.yaml',
      ['project: true', 'metrics-port: 9464', ...SETTINGS.map(([setting]) => setting)].join('\n'),
    )
    await write('keys.yaml', 'keys:\n  - { label: orders, type: aes-256 }')
    await write('iam.json', '{ "accounts": { "111122223333": { "users": {} } } }')
    await write('probe', PROBE)
    await write('api/hsmlab.yaml', 'region: us-west-2')
    await mkdir(file('api/tests'))
    await symlink(file('node_modules'), file('api/tests/node_modules'))
    for (const [path, text] of Object.entries(files)) await write(`api/tests/${path}`, text)
    const env = {
      ...process.env,
      PATH: [file('node_modules/.bin'), process.env['PATH']].join(delimiter),
      HSMLAB_DATA: file('data'),
      AWS_ACCESS_KEY_ID: undefined,
      PROBE: file('probe'),
      PROBE_NODE: NODE,
      SEEN: file('seen'),
      TOOL: tool && toolOf(t, tool),
    }
    const { text } = await run(...enter(SH, ['-c', `chmod +x "$PROBE"; ${line}`]), { cwd: file('api/tests'), env })
    const seen = await readFile(file('seen'), 'utf8').catch(() => text)
    for (const [setting, trace] of SETTINGS) t.regex(seen, trace, setting)
    t.is(text.match(/api\/hsmlab\.yaml is not used here/g)?.length, 1, text)
    t.is(text.includes('Only hsmlab up uses metrics-port.'), !line.includes('hsmlab up'), text)
  })
}

test('--no-strict and --hsms override the project file', async (t) => {
  const { write, run: type } = await makeProject(t)
  await write('hsmlab.yaml', 'project: true\nstrict: true\nhsms: 2')
  await write('probe', 'node_modules/.bin/hsmlab status --json >seen; exit 1')
  for (const [command, hsms] of [
    ['run', 7],
    ['chaos run az-outage', 1],
  ] as const) {
    const { stdout, text } = await type(
      SH,
      '-c',
      `node_modules/.bin/hsmlab ${command} --no-strict --hsms ${hsms} -- sh probe >&2; cat seen`,
    )
    t.like(JSON.parse(stdout.toString()), { strict: false, clusters: [{ hsms: { length: hsms } }] }, text)
  }
})

test('chaos run starts no scenario if a later argument is invalid', async (t) => {
  const { run: type } = await makeProject(t)
  const cases = [
    ['sh job', /put -- before it/],
    ['--junit aws-config/a.xml', /Cannot create the folder/],
    ['--html node_modules', /is a folder/],
  ] as const
  for (const [args, message] of cases) {
    const { status, text } = await type(SH, '-c', `node_modules/.bin/hsmlab chaos run --fresh az-outage ${args}`)
    t.deepEqual([status, message.test(text), text.includes('steady state')], [2, true, false], text)
  }
})
