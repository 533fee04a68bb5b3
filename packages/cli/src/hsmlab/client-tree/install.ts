import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { nodeRuntime, packageVersion, writeWholeFile } from '@hsmlab/adapter-node/local'
import { certificateIn, settingsHomeOf, whyNoOpenssl } from '@hsmlab/cloudhsm-cli'
import { type Outcome, commandResult } from '../outcome.ts'
import { ownShell } from '../own-shell.ts'
import { providerPathOf, providerText, registerProvider } from './key-storage-provider.ts'
import { makeFolders } from './make-folders.ts'
import { linkOpenssl } from './openssl-links.ts'
import { digestOf, digestOfFile, readRecord, RECORD_PATH, type TreeRecord, writeRecord } from './record.ts'
import { removeRecorded, removeUnchanged } from './remove.ts'
import { RUNTIME_PATH } from './runtime-files.ts'
import { missingParts, MODULE_PATH, type TreeFile, treeFiles } from './tree-files.ts'
import { treeProblem } from './tree-problem.ts'

/** The action for one file. `foreign`: the path holds a program that hsmlab did not install. */
type Plan = Readonly<{ file: TreeFile; step: 'write' | 'unchanged' | 'kept' | 'foreign' }>

const planOf = async (prefix: string, file: TreeFile, record: TreeRecord | undefined): Promise<Plan> => {
  const found = await digestOfFile(resolve(prefix, file.path))
  const known = record?.files[file.path]
  if (found === digestOf(file.content)) return { file, step: 'unchanged' }
  if (found === undefined || known?.includes(found) === true) return { file, step: 'write' }
  return { file, step: file.isSettings || known !== undefined ? 'kept' : 'foreign' }
}

/** Merges the files of the previous installation and of this installation into one record. */
const nextRecord = (
  before: TreeRecord | undefined,
  plans: ReadonlyArray<Plan>,
  folders: ReadonlyArray<string>,
): TreeRecord => {
  const files = { ...before?.files }
  for (const { file, step } of plans) {
    const known = files[file.path] ?? []
    // A file that existed before the first installation belongs to the user, so it is not recorded.
    if (step === 'kept' && known.length === 0) continue
    files[file.path] = [...new Set([...known, digestOf(file.content)])]
  }
  return { version: packageVersion(), files, folders: [...(before?.folders ?? []), ...folders] }
}

/** The files that an earlier version installed and this version no longer has. */
const formerFiles = (before: TreeRecord | undefined, files: ReadonlyArray<TreeFile>): TreeRecord['files'] => {
  const current = new Set(files.map(({ path }) => path))
  return Object.fromEntries(Object.entries(before?.files ?? {}).filter(([path]) => !current.has(path)))
}

/** Tells the user how OpenSSL finds the engine and the provider. */
const opensslText = (prefix: string, linked: ReadonlyArray<string>, skipped: ReadonlyArray<string>): string => {
  const found = linked.length === 0 ? '' : `OpenSSL finds the engine and the provider cloudhsm: ${linked.join(', ')}`
  const others =
    skipped.length === 0 ? '' : `Not linked, because of other files or missing rights: ${skipped.join(', ')}`
  const variables = `OPENSSL_ENGINES=${ownShell().word(join(prefix, 'engines'))} and OPENSSL_MODULES=${ownShell().word(join(prefix, 'lib'))}`
  const texts = [
    found,
    others,
    linked.length === 0 ? `OpenSSL finds the engine and the provider cloudhsm with ${variables}` : '',
  ]
  return texts.filter((text) => text !== '').join('\n')
}

const install = async (prefix: string, files: ReadonlyArray<TreeFile>): Promise<Outcome> => {
  const before = await readRecord(prefix)
  const plans = await Promise.all(files.map((file) => planOf(prefix, file, before)))
  const pathsOf = (step: Plan['step']) => plans.filter((plan) => plan.step === step).map(({ file }) => file.path)
  const [foreign] = pathsOf('foreign')
  if (foreign !== undefined) {
    const message = `${resolve(prefix, foreign)} was not installed by hsmlab. Remove it, or choose another folder with --prefix. Nothing was changed.`
    return E.left({ code: 'ForeignFile', message })
  }
  const folders: string[] = []
  try {
    await makeFolders(prefix, [...files.map(({ path }) => path), RECORD_PATH], folders)
    const record = nextRecord(before, plans, folders)
    // The record is written first, so that the next run knows hsmlab's files even after an interruption.
    await writeRecord(prefix, record)
    for (const { file, step } of plans) {
      if (step === 'write') await writeWholeFile(resolve(prefix, file.path), file.content, file.mode)
    }
    await removeUnchanged(prefix, formerFiles(before, files))
  } catch (cause) {
    if (before === undefined) await removeRecorded(prefix, nextRecord(before, plans, folders)).catch(() => undefined)
    throw cause
  }
  const { linked, skipped } = whyNoOpenssl() === undefined ? await linkOpenssl(prefix) : { linked: [], skipped: [] }
  const provider = files.find(({ path }) => path === providerPathOf(prefix))?.path
  const registered = provider === undefined ? E.right(undefined) : registerProvider(provider)
  if (E.isLeft(registered)) return registered
  const [written, kept] = [pathsOf('write'), pathsOf('kept')]
  const done = before === undefined ? 'Installed' : written.length === 0 ? 'Nothing to change:' : 'Updated'
  const unchanged = kept.length === 0 ? '' : `\nKept as they are, because they were changed: ${kept.join(', ')}`
  const module = join(prefix, MODULE_PATH)
  const [missing, withNode] = [missingParts(), files.some(({ path }) => path === RUNTIME_PATH)]
  const lacks = missing.map((part) => `\nThis hsmlab was built without ${part}.`).join('')
  const text = `${done} the client in ${prefix}${withNode ? `, with Node ${process.version}` : ''}.${unchanged}${lacks}
On the host of hsmlab, set HSMLAB_DATA to the data folder. On other hosts, run: ${ownShell().word(join(prefix, 'bin/configure-pkcs11'))} -a ADDRESS, and the same with configure-cli
The certificate of the cluster's CA belongs in ${certificateIn(settingsHomeOf(prefix))}
PKCS#11 programs load ${module}${providerText(prefix, provider !== undefined)}
${whyNoOpenssl() ?? opensslText(prefix, linked, skipped)}`
  const result = { prefix, module, version: packageVersion(), written, kept, linked, skipped, withNode, missing }
  return E.right(commandResult(provider === undefined ? result : { ...result, keyStorageProvider: provider }, text))
}

/** Implements `hsmlab install-client`: installs the client below `prefix`, with the same layout as AWS's packages. An update keeps Node. */
export const installClient = async (prefix: string, withNode: boolean): Promise<Outcome> => {
  const runtime = withNode || existsSync(join(prefix, RUNTIME_PATH)) ? nodeRuntime() : E.right(undefined)
  if (E.isLeft(runtime)) return E.left({ code: 'NodeNotCopied', message: `Nothing was installed. ${runtime.left}.` })
  const files = await treeFiles(prefix, runtime.right)
  if (E.isLeft(files)) return files
  try {
    return await install(prefix, files.right)
  } catch (cause) {
    return E.left(treeProblem(prefix, 'installed in', cause))
  }
}
