import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { type Docker, DockerFailure } from '../../src/docker/docker.ts'
import { hiddenSettings } from '../../src/docker/hidden-settings.ts'

const ETC = '/opt/cloudhsm/etc'
const FILE = `${ETC}/cloudhsm-jce.cfg`
const CLIENT = { '/opt/cloudhsm': 'volume' }
const OVERRIDE = { ...CLIENT, [ETC]: 'tmpfs' }

const naming = (hostname: string): string => JSON.stringify({ servers: [{ hostname }] })

/** Without `written`, the container has no shell. */
const dockerWith =
  (builtIn: string, written?: string, copyFailure = 'Could not find the file'): Docker =>
  async ([command, , source]) => {
    if (command === 'exec') return written ?? Promise.reject(new DockerFailure('executable file not found'))
    if (command !== 'cp') return ''
    return source?.endsWith(FILE) === true ? builtIn : Promise.reject(new DockerFailure(copyFailure))
  }

const containerWith = (mounts: Readonly<Record<string, string>>) => ({
  id: 'id',
  image: 'image',
  service: 'app',
  folder: '',
  composeFiles: [],
  mountTypes: new Map(Object.entries(mounts)),
})

test("an image's addresses are hidden, unless the container has settings of its own", async (t) => {
  const hidden = [`the image's ${FILE} names 10.0.1.99`]
  for (const [mounts, written, expected] of [
    [OVERRIDE, '', hidden],
    [OVERRIDE, undefined, hidden],
    [OVERRIDE, naming('client-proxy'), hidden],
    [CLIENT, '', hidden],
    [OVERRIDE, naming('10.0.1.10'), []],
    [{ ...OVERRIDE, [FILE]: 'bind' }, undefined, []],
    [{ ...CLIENT, [ETC]: 'volume' }, '', []],
    [{}, '', []],
  ] as const)
    t.deepEqual(await hiddenSettings(dockerWith(naming('10.0.1.99'), written), containerWith(mounts)), expected)
  t.deepEqual(await hiddenSettings(dockerWith(naming('%%HSM_IP_ADDRESS%%')), containerWith(OVERRIDE)), [])
})

test('an image that cannot be read is an error', async (t) => {
  await t.throwsAsync(hiddenSettings(dockerWith('', '', 'no answer'), containerWith(OVERRIDE)), {
    message: 'no answer',
  })
})

test('a replaced mount is hidden if it has addresses, or cannot be read', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-project-'))
  t.teardown(() => rm(folder, { recursive: true }))
  for (const name of ['hsm', 'only-ca']) await mkdir(join(folder, name))
  const file = join(folder, 'hsm/cloudhsm-jce.cfg')
  await writeFile(file, naming('10.0.1.99'))
  const hidden = [`${file} names 10.0.1.99`]
  const container = { ...containerWith(OVERRIDE), folder, composeFiles: ['compose.yaml'] }
  for (const [mount, expected] of [
    [`./hsm:${ETC}/:ro`, hidden],
    [`./hsm/cloudhsm-jce.cfg:${FILE}`, hidden],
    [{ type: 'bind', source: './hsm', target: ETC }, hidden],
    [`\${HSM:-./hsm}:${ETC}`, ['the mount of ${HSM:-./hsm}, which hsmlab cannot read']],
    [`./only-ca:${ETC}`, []],
    [`./ca.crt:${ETC}/customerCA.crt`, []],
    ['programs:/opt/cloudhsm:ro,nocopy', []],
    [{ type: 'tmpfs', target: ETC }, []],
  ] as const) {
    await writeFile(
      join(folder, 'compose.yaml'),
      `services: { app: { volumes: !override [${JSON.stringify(mount)}] } }`,
    )
    t.deepEqual(await hiddenSettings(dockerWith(''), container), expected, JSON.stringify(mount))
  }
})
