import { createPublicKey, verify } from 'node:crypto'
import { copyFile, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { type Instance, PIN } from '../support/instance.ts'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { followSection, type PageOptions } from '../support/page.ts'
import { root } from '../support/repository.ts'
import { type CommandResult, run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'

export const GUIDE = 'docs/recipes/node.md'
const FIRST_SECTION = 'Sign a JWT'

/** The project of a reader who has followed the guide. */
type GuideProject = Readonly<{
  folder: string
  /** Copies a file of `guide-programs` into the project. */
  copy: (name: string) => Promise<void>
  /** Runs shell commands with the guide's variables. */
  type: (lines: string) => Promise<CommandResult>
}>

/** Shell commands that provide Debian 13's pkcs11-provider to this machine's Node, which then needs that system's C library. */
export const withPkcs11Provider = (trixie: string): string => `
libraries=$(echo '${trixie}'/usr/lib/*-linux-gnu)
node() {
  [ ! -f pkcs11.cnf ] || sed -i "s|= /usr/lib/x86_64-linux-gnu|= $libraries|" pkcs11.cnf
  "$libraries"/ld-linux* --library-path "$libraries" '${NODE}' "$@"
}`

/**
 * Follows the guide's first section, and then `headings`. Unless the preparation unsets the function `npm`, jose is linked from the
 * test tools. Returns `undefined` if the test was skipped.
 */
export const followGuide = async (
  t: ExecutionContext,
  instance: Instance,
  headings: ReadonlyArray<string> = [],
  { preparation = '', ...options }: PageOptions = {},
): Promise<GuideProject | undefined> => {
  if (!hasTools(t, 'jose', 'libcloudhsm_openssl_provider.so')) return undefined
  const npm = `npm() { mkdir node_modules && ln -s '${toolOf(t, 'jose')}' node_modules && ln -s '${root}' node_modules/hsmlab; }`
  const all = { ...options, preparation: `${npm}\n${preparation}` }
  if (!(await followSection(t, instance, GUIDE, [FIRST_SECTION, ...headings], all))) return undefined
  const folder = join(instance.data, 'page-node')
  const OPENSSL_MODULES = join(folder, 'cloudhsm/lib')
  const env = { ...instance.env, OPENSSL_MODULES, CLOUDHSM_ROLE: 'crypto-user', CLOUDHSM_PIN: PIN }
  const type: GuideProject['type'] = (lines) =>
    run(toolOf(t, 'bash'), ['-ec', `${PROGRAMS_ON_PATH}\n${lines}`], { cwd: folder, env })
  const copy: GuideProject['copy'] = (name) =>
    copyFile(join(import.meta.dirname, 'guide-programs', name), join(folder, name))
  return { folder, copy, type }
}

/** Whether `output` has an ES256 token that `jwt.pub` verifies, in this process and without jose or a provider. */
export const hasValidToken = async (folder: string, output: string): Promise<boolean> => {
  const [, signed = '', signature = ''] = /(eyJ[\w-]+\.[\w-]+)\.([\w-]+)/.exec(output) ?? []
  const key = createPublicKey(await readFile(join(folder, 'jwt.pub')))
  return (
    signed !== '' &&
    verify('sha256', Buffer.from(signed), { key, dsaEncoding: 'ieee-p1363' }, Buffer.from(signature, 'base64url'))
  )
}
