import { copyFileSync, mkdirSync, readdirSync, readFileSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { makeFolder } from '../support/native.ts'
import { type Build, houseFor, type Rig, startIn, withRig } from './build.ts'

const NOWHERE = { HSMLAB_PKCS11_SOCKET: '', HSMLAB_DATA: '' }

/** No Windows code page contains all of these characters. */
const ODD_NAME = "Zoë's 鍵 ключ"

type Folders = Readonly<{ folder: string; data: string }>

/** A data folder whose instance listens outside it, as on Windows or when the path is too long for a socket. */
const makeData = async (t: ExecutionContext, rig: Rig, name: string): Promise<Folders> => {
  const pkcs11Socket = (await houseFor(t, rig, 'socket')).env['HSMLAB_PKCS11_SOCKET']
  const folder = makeFolder(t)
  const data = join(folder, name)
  mkdirSync(join(data, 'etc'), { recursive: true })
  writeFileSync(join(data, 'instance.json'), JSON.stringify({ version: 1, pkcs11Socket }, undefined, 2))
  return { folder, data }
}

export const placesContract = (build: Build): void => {
  const testWithRig = (title: string, run: Parameters<typeof withRig>[1]): void => test(title, withRig(build, run))

  testWithRig(
    "the module finds the instance of a named data folder, whatever the folder's name and length",
    async (t, rig) => {
      for (const name of [ODD_NAME, join('long'.repeat(40), 'long'.repeat(40))]) {
        const { data } = await makeData(t, rig, name)
        const program = await startIn(t, rig, { ...NOWHERE, HSMLAB_DATA: rig.path(data) })
        t.is(await program.code('initialize'), 'CKR_OK')
      }
    },
  )

  testWithRig('the module finds the instance in a parent of the working directory', async (t, rig) => {
    const { folder } = await makeData(t, rig, '.hsmlab')
    const cwd = join(folder, ODD_NAME, 'project')
    mkdirSync(cwd, { recursive: true })
    const program = await startIn(t, rig, NOWHERE, { cwd })
    t.is(await program.code('initialize'), 'CKR_OK')
  })

  // Wine does not expose Linux symbolic links as links.
  if (build.system === 'posix') {
    testWithRig(
      "installed in place of AWS's library, the module finds the instance through the configuration there",
      async (t, rig) => {
        const { folder, data } = await makeData(t, rig, 'data')
        writeFileSync(join(data, 'etc/cloudhsm-pkcs11.cfg'), '{}')
        mkdirSync(join(folder, 'opt/cloudhsm/lib'), { recursive: true })
        symlinkSync(join(data, 'etc'), join(folder, 'opt/cloudhsm/etc'))
        const module = join(folder, 'opt/cloudhsm/lib/libcloudhsm_pkcs11.so')
        copyFileSync(rig.module, module)
        const program = await startIn(t, rig, NOWHERE, { module, cwd: '/' })
        t.is(await program.code('initialize'), 'CKR_OK')
      },
    )
  }

  testWithRig('a library in lib reads its settings from the adjacent etc and logs to run', async (t, rig) => {
    const client = join(makeFolder(t), 'a client é')
    for (const name of ['lib', 'etc']) mkdirSync(join(client, name), { recursive: true })
    const module = join(client, 'lib', basename(rig.module))
    copyFileSync(rig.module, module)
    writeFileSync(join(client, 'etc/cloudhsm-pkcs11.cfg'), Buffer.from('\ufeff{}\r\n', 'utf16le'))
    const program = await startIn(t, rig, NOWHERE, { module, cwd: '/' })
    t.is(await program.code('initialize'), 'CKR_GENERAL_ERROR')
    await program.end()
    const why = `${rig.path(join(client, 'etc/cloudhsm-pkcs11.cfg'))} names no server`
    t.true(program.told().includes(why), program.told())
    t.true(readFileSync(join(client, 'run/cloudhsm-pkcs11.log'), 'utf8').includes(why))
  })

  testWithRig(
    'the log creates its folders, uses UTC timestamps, and rotates the file of an earlier day',
    async (t, rig) => {
      const folder = makeFolder(t)
      const [settings, logs] = [join(folder, 'own.cfg'), join(folder, ODD_NAME, 'logs')]
      const log = join(logs, 'pkcs11.log')
      writeFileSync(settings, JSON.stringify({ logging: { log_file: rig.path(log) } }))
      const { env } = await houseFor(t, rig, 'socket')
      const program = await startIn(t, rig, { ...env, CLOUDHSM_CONFIG_FILENAME: rig.path(settings), TZ: 'JST-9' })
      const before = Date.now()
      await program.say('slots')
      const [time = '', level, call] = readFileSync(log, 'utf8').split(' ')
      t.deepEqual([level, call], ['ERROR', 'C_GetSlotList:'])
      t.true(before - 1000 <= Date.parse(time) && Date.parse(time) <= Date.now() + 1000, time)
      utimesSync(log, new Date(), new Date('2024-02-29T23:30:00Z'))
      await program.say('slots')
      await program.say('slots')
      t.deepEqual(readdirSync(logs).toSorted(), ['pkcs11.log', 'pkcs11.log.2024-02-29'])
      t.is(readFileSync(log, 'utf8').match(/ ERROR /g)?.length, 2)
    },
  )
}
