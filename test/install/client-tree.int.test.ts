import { createHash } from 'node:crypto'
import { existsSync, readdirSync } from 'node:fs'
import { cp, mkdir, readFile, readlink, rm, symlink, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { ownProgram } from '@hsmlab/ports/programs'
import { dataOf, PIN, type Instance, USER1, type Arguments } from '../support/instance.ts'
import { type CommandResult, run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { smallDisk } from '../support/small-disk.ts'
import { hasTools, requireTool, toolOf } from '../support/tools.ts'
import { makeFolder } from './installed.ts'

/** Tests the folder that `hsmlab install-client` creates, with programs that have no other access to hsmlab. */

const sharedInstance = shareInstance(test)

type InstallResult = Readonly<{ written: ReadonlyArray<string>; kept: ReadonlyArray<string> }>

const json = <A>({ stdout, text }: CommandResult): A => {
  try {
    return JSON.parse(stdout.toString()) as A
  } catch {
    throw new Error(text)
  }
}

const filesIn = (folder: string): ReadonlyArray<string> =>
  readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(folder.length + 1))
    .toSorted()

const install = async (
  t: ExecutionContext,
  { hsmlab }: Instance,
  prefix: string,
  ...args: Arguments
): Promise<InstallResult> => {
  const result = await hsmlab('install-client', '--prefix', prefix, '--json', ...args)
  t.is(result.status, 0, result.text)
  return json(result)
}

/** The installation needs the PKCS#11 module, which needs a C compiler. */
const lacksModule = (t: ExecutionContext): boolean => requireTool(t, 'libhsmlab_pkcs11.so') === undefined

/** Returns a PATH that contains only Node. */
const onlyNode = async (t: ExecutionContext): Promise<string> => {
  const folder = await makeFolder(t)
  await symlink(process.execPath, join(folder, 'node'))
  return folder
}

test.serial('the installed commands need only Node, and work from a copy of the folder', async (t) => {
  if (lacksModule(t)) return
  const instance = await sharedInstance()
  const prefix = join(await makeFolder(t), 'image/opt/cloudhsm')
  await install(t, instance, prefix)
  const copy = join(await makeFolder(t), 'cloudhsm')
  await cp(prefix, copy, { recursive: true })
  await rm(prefix, { recursive: true })

  const env = { PATH: await onlyNode(t), HSMLAB_DATA: instance.data }
  const cli = (variables: NodeJS.ProcessEnv, ...args: Arguments): Promise<CommandResult> =>
    run(ownProgram(join(copy, 'bin/cloudhsm-cli')), args, { cwd: '/', env: { ...env, ...variables } })
  const user = { CLOUDHSM_ROLE: USER1.role, CLOUDHSM_PIN: USER1.pin }
  const created = await cli(user, 'key', 'generate-symmetric', 'aes', '--label', 'tree', '--key-length-bytes', '32')
  t.like(dataOf(created), { key: { attributes: { label: 'tree' } } })

  const configured = await run(ownProgram(join(copy, 'bin/configure-pkcs11')), ['-a', '127.0.0.1'], { cwd: '/', env })
  t.is(configured.status, 0, configured.text)
  const settings: unknown = JSON.parse(await readFile(join(copy, 'etc/cloudhsm-pkcs11.cfg'), 'utf8'))
  t.like(settings, {
    clusters: [
      {
        type: 'hsm1',
        cluster: {
          hsm_ca_file: join(copy, 'etc/customerCA.crt'),
          servers: [{ hostname: '127.0.0.1', port: 2223, enable: true }],
        },
      },
    ],
  })
})

test.serial('pkcs11-tool signs with the installed library', async (t) => {
  if (lacksModule(t)) return
  const tool = requireTool(t, 'pkcs11-tool')
  if (tool === undefined) return
  const instance = await sharedInstance()
  const folder = await makeFolder(t)
  await install(t, instance, folder)
  const sign = async (...args: Arguments): Promise<void> => {
    const all = ['--module', join(folder, 'lib/libcloudhsm_pkcs11.so'), '--login', '--pin', PIN, '--id', '07', ...args]
    const result = await run(tool, all, { cwd: folder, env: { HSMLAB_DATA: instance.data } })
    t.is(result.status, 0, result.text)
  }
  await writeFile(join(folder, 'message'), 'a message')
  await sign('--keypairgen', '--private', '--key-type', 'EC:prime256v1')
  await sign('--sign', '--mechanism', 'ECDSA-SHA256', '--input-file', 'message', '--output-file', 'signature')
  await sign('--verify', '--mechanism', 'ECDSA-SHA256', '--input-file', 'message', '--signature-file', 'signature')
})

test.serial('a C program compiles against the installed header', async (t) => {
  const compiler = requireTool(t, 'cc')
  if (compiler === undefined) return
  const folder = await makeFolder(t)
  await install(t, await sharedInstance(), folder)
  // A stand-in for the PKCS#11 header that applications supply themselves.
  const types = `typedef unsigned long CK_ULONG, CK_MECHANISM_TYPE; typedef void *CK_VOID_PTR;`
  await writeFile(join(folder, 'pkcs11.h'), `#define CKM_VENDOR_DEFINED 0x80000000UL\n${types}\n`)
  const program = `#include <cloudhsm_pkcs11_vendor_defs.h>
CK_PRF_DATA_PARAM label = { SP800_108_PRF_LABEL, "label", 5 };
CK_SP800_108_KDF_PARAMS parameters = { 0x251UL, 1, &label };
CK_EDDSA_PARAMS prehashed = { .phFlag = 1, .ulContextDataLen = 0, .pContextData = 0 };
CK_CLOUDHSM_ML_DSA_PARAMETER_SET_TYPE parameterSet = CKP_CLOUDHSM_ML_DSA_44;
_Static_assert(CKM_CLOUDHSM_AES_GCM == (CKM_VENDOR_DEFINED | 0x1087UL), "AES GCM");
`
  await writeFile(join(folder, 'program.c'), program)
  const includes = ['-I', folder, '-I', join(folder, 'include/pkcs11')]
  const result = await run(compiler, ['-std=c11', '-Wall', '-Werror', '-c', ...includes, '-o', 'o', 'program.c'], {
    cwd: folder,
  })
  t.is(result.status, 0, result.text)
})

test.serial(
  'files that the user changed or added are kept, and the other installed files can be removed',
  async (t) => {
    if (lacksModule(t)) return
    const instance = await sharedInstance()
    const above = await makeFolder(t)
    const prefix = join(above, 'opt/cloudhsm')
    t.true((await install(t, instance, prefix)).written.includes('bin/cloudhsm-cli'))
    const installed = filesIn(prefix)
    const settings = '{ "clusters": [] }'
    await writeFile(join(prefix, 'etc/cloudhsm-pkcs11.cfg'), settings)
    await writeFile(join(prefix, 'etc/customerCA.crt'), 'PEM')
    await rm(join(prefix, 'bin/configure-cli'))

    const again = await install(t, instance, prefix)
    t.deepEqual(again, { ...again, written: ['bin/configure-cli'], kept: ['etc/cloudhsm-pkcs11.cfg'] })
    t.is(await readFile(join(prefix, 'etc/cloudhsm-pkcs11.cfg'), 'utf8'), settings)
    t.deepEqual(filesIn(prefix), [...installed, 'etc/customerCA.crt'].toSorted())

    const removed = await install(t, instance, prefix, '--remove')
    t.deepEqual(removed.kept, ['etc/cloudhsm-pkcs11.cfg', 'etc/customerCA.crt'])
    t.deepEqual(filesIn(prefix), removed.kept)
    t.deepEqual(readdirSync(prefix), ['etc'])
    const twice = await instance.hsmlab('install-client', '--prefix', prefix, '--remove')
    t.is(twice.status, 1)
    t.regex(twice.stderr, /has installed no client in/)

    // Settings files that existed before the installation are kept too.
    t.deepEqual((await install(t, instance, prefix)).kept, ['etc/cloudhsm-pkcs11.cfg'])
    t.deepEqual((await install(t, instance, prefix, '--remove')).kept, removed.kept)
    await rm(join(above, 'opt'), { recursive: true })
    await install(t, instance, prefix)
    await install(t, instance, prefix, '--remove')
    t.deepEqual(readdirSync(above), [])
  },
)

test.serial(
  "an installation into an image links OpenSSL's engine and provider, and keeps the other files there",
  async (t) => {
    if (lacksModule(t)) return
    const image = await makeFolder(t)
    const [engines, modules, older] = [
      'x86_64-linux-gnu/engines-3',
      'x86_64-linux-gnu/ossl-modules',
      'engines-1.1',
    ].map((name) => join(image, 'usr/lib', name, 'cloudhsm.so')) as [string, string, string]
    for (const path of [engines, modules, older]) await mkdir(dirname(path), { recursive: true })
    await writeFile(older, 'of AWS')
    const instance = await sharedInstance()
    const prefix = join(image, 'opt/cloudhsm')
    t.like(await install(t, instance, prefix), { linked: [engines, modules], skipped: [older] })
    t.is(await readlink(engines), '/opt/cloudhsm/lib/libcloudhsm_openssl_engine.so')
    t.is(await readlink(modules), '/opt/cloudhsm/lib/libcloudhsm_openssl_provider.so')
    t.like(await install(t, instance, prefix), { written: [], linked: [engines, modules] })
    await install(t, instance, prefix, '--remove')
    t.deepEqual(filesIn(image), [older.slice(image.length + 1)])
  },
)

test.serial('an update removes the files of the previous version', async (t) => {
  if (lacksModule(t)) return
  const instance = await sharedInstance()
  const prefix = await makeFolder(t)
  await install(t, instance, prefix)
  const installed = filesIn(prefix)
  const record = join(prefix, 'lib/hsmlab/installed.json')
  const written = JSON.parse(await readFile(record, 'utf8')) as Readonly<{ files: object }>
  const old = 'lib/hsmlab/dist/bundle/old.js'
  await writeFile(join(prefix, old), 'old')
  const digest = createHash('sha256').update('old').digest('hex')
  await writeFile(record, JSON.stringify({ ...written, files: { ...written.files, [old]: [digest] } }))
  await install(t, instance, prefix)
  t.deepEqual(filesIn(prefix), installed)
})

test.serial("AWS's own client is not overwritten", async (t) => {
  if (lacksModule(t)) return
  const instance = await sharedInstance()
  const prefix = await makeFolder(t)
  await mkdir(join(prefix, 'bin'))
  await writeFile(join(prefix, 'bin/cloudhsm-cli'), 'of AWS')
  const { status, stderr } = await instance.hsmlab('install-client', '--prefix', prefix)
  t.is(status, 1)
  t.regex(stderr, /bin\/cloudhsm-cli was not installed by hsmlab\. Remove it, or choose another folder/)
  t.deepEqual(filesIn(prefix), ['bin/cloudhsm-cli'])
})

test.serial('a conflicting file or a full disk is reported, and leaves no partial installation', async (t) => {
  if (lacksModule(t)) return
  const instance = await sharedInstance()
  const folder = await makeFolder(t)
  await writeFile(join(folder, 'file'), '')
  const refusal = async (prefix: string): Promise<string> => {
    const result = await instance.hsmlab('install-client', '--prefix', prefix, '--json')
    t.is(result.status, 1, result.text)
    return json<Readonly<{ error: Readonly<{ message: string }> }>>(result).error.message
  }
  t.regex(
    await refusal(join(folder, 'file')),
    /a part of the path is not a folder.*Choose another folder with --prefix/,
  )

  // The folder needs more than 1 MiB.
  const disk = await smallDisk(t, join(folder, 'disk'), 1)
  if (disk === undefined) return
  const prefix = join(disk.path, 'opt')
  t.regex(await refusal(prefix), /the disk is full \(ENOSPC\)\. Make room/)
  t.false(existsSync(prefix))
})

test('the library needs only the C library', async (t) => {
  if (!hasTools(t, 'cc', 'objdump')) return
  const prefix = await makeFolder(t)
  await install(t, await sharedInstance(), prefix)
  const { stdout } = await run(toolOf(t, 'objdump'), ['-p', join(prefix, 'lib/libcloudhsm_pkcs11.so')])
  const needed = [...stdout.toString().matchAll(/NEEDED +(\S+)/g)].map(([, name = '']) => name)
  t.deepEqual(
    // These libraries and the loader belong to glibc.
    needed.filter((name) => !/^(libc|libdl|libpthread|ld-linux[\w-]*)\.so/.test(name)),
    [],
  )
})
