import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { byName, overridingVariables, programVariables } from '@hsmlab/instance'
import { temporaryFolder } from '../support/ci/machine.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { optionalTool } from '../support/tools.ts'

type Project = Readonly<{ services: Record<string, Readonly<{ environment: Record<string, string | null> }>> }>

const ENDPOINT = 'http://region:4580'
const OWN = [
  { name: 'AWS_ENDPOINT_URL', value: ENDPOINT },
  { name: 'AWS_ACCESS_KEY_ID', value: '000000000000' },
]
/** The changes of `hsmlab run` to a shell in which every variable is set. Only the `listed` ones appear in a list of its variables. */
const changesWith = (listed: ReadonlyArray<string>) =>
  programVariables(
    OWN,
    new Proxy(Object.fromEntries(listed.map((name) => [name, ''])), { get: (_, name) => `own-${String(name)}` }),
  )
const ENDPOINTS = overridingVariables({}).filter((name) => !name.startsWith('AWS_USE_'))
/** A Compose project may have its own server for the services that handle no keys or credentials. */
const CHANGES = changesWith(ENDPOINTS.filter((name) => /^AWS_.*(?:KMS|STS|CLOUDHSM)/.test(name)))
const USERS = Object.fromEntries(CHANGES.map(({ name }) => [name, 'own']))

test('docker run --hsmlab passes or removes every variable that hsmlab run changes', (t) => {
  const passed = byName(programVariables(OWN, { HOME: root }))
  const changed = changesWith(ENDPOINTS).map(({ name }) => name)
  t.deepEqual([...Object.keys(passed), ...overridingVariables(passed)].toSorted(), changed.toSorted())
})

test('the Compose override replaces every variable that hsmlab run changes', async (t) => {
  const compose = optionalTool(t, 'compose v2')
  if (compose === undefined) return
  const cwd = await temporaryFolder(t)
  const services = {
    values: { image: 'app', environment: USERS },
    names: { image: 'app', environment: Object.keys(USERS) },
    file: { image: 'app', env_file: 'own.env' },
  }
  const client = { extends: { file: join(root, 'compose/client.yml'), service: 'client' } }
  const override = {
    include: [join(root, 'compose/hsmlab.yml')],
    services: { values: client, names: client, file: { extends: { ...client.extends, service: 'java-client' } } },
  }
  await writeFile(
    join(cwd, 'own.env'),
    CHANGES.map(({ name }) => `${name}=own\n`),
  )
  await writeFile(join(cwd, 'compose.yaml'), JSON.stringify({ services }))
  await writeFile(join(cwd, 'compose.override.yaml'), JSON.stringify(override))
  for (const shell of [{}, USERS]) {
    const { stdout, stderr } = await run(compose, ['config', '--format', 'json'], { cwd, env: { HOME: cwd, ...shell } })
    t.is(stderr, '')
    const project = JSON.parse(stdout.toString()) as Project
    for (const service of Object.keys(services)) {
      const { environment = {} } = project.services[service] ?? {}
      t.deepEqual(
        Object.keys(environment).filter((name) => name.includes('JAVA')),
        service === 'file' ? ['_JAVA_OPTIONS'] : [],
      )
      for (const { name, value } of CHANGES)
        t.is(environment[name] ?? '', value || (name.includes('ENDPOINT') ? ENDPOINT : ''), `${service}: ${name}`)
    }
  }
})
