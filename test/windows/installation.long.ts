import { readFileSync, realpathSync } from 'node:fs'
import { copyFile, cp, writeFile } from 'node:fs/promises'
import { delimiter, dirname, join } from 'node:path'
import test from 'ava'
import { closeWine } from '@hsmlab/ports/wine'
import { PASSED, pathWith, requireRelease, TOUR, tourOnLinux } from '../install/release-setup.ts'
import { finding } from '../support/findings.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { findTool, hasTools, optionalTool, toolOf } from '../support/tools.ts'
import { onWindows } from '../support/windows.ts'

const owner = sharedOwner(test)
test.after.always(closeWine)

/** The folder in which npm is installed. */
const npmFolder = (): string => dirname(dirname(realpathSync(findTool('npm') ?? '')))

test('the tour works in PowerShell', async (t) => {
  const release = await requireRelease(t, owner)
  const pwsh = optionalTool(t, 'pwsh')
  if (release === undefined || pwsh === undefined || !hasTools(t, 'pkcs11-tool', 'openssl')) return
  const path = [await pathWith(t), dirname(pwsh), process.env['PATH']].join(delimiter)
  await tourOnLinux(t, path, release.tarball, '--shell', 'pwsh')
})

test("npm for Windows installs a release, and the tour works in cmd with npm's batch files", async (t) => {
  const release = await requireRelease(t, owner)
  const jdk = optionalTool(t, 'JDK for Windows')
  const windows = await onWindows(t)
  if (release === undefined || jdk === undefined || windows === undefined) return
  const { wine } = windows
  // Uses the layout of Node's Windows installer.
  const node = join(wine.driveC, 'Program Files/nodejs')
  await cp(npmFolder(), join(node, 'node_modules/npm'), { recursive: true })
  await copyFile(join(npmFolder(), 'bin/npm.cmd'), join(node, 'npm.cmd'))
  await copyFile(toolOf(t, 'Node for Windows'), join(node, 'node.exe'))
  // npm's batch files jump to a missing label to suppress the Ctrl-C prompt. Wine 8's cmd exits at that jump.
  const shims = join(node, 'node_modules/npm/node_modules/cmd-shim/lib/index.js')
  await writeFile(shims, readFileSync(shims, 'utf8').replace(/endLocal & goto .* %COMSPEC% & /, ''))
  const env = { WINEPATH: [node, jdk].map(wine.path).join(';') }
  const args = [wine.path(TOUR), wine.path(release.tarball), '--signer', 'keytool']
  const { status, text } = await wine.start(join(node, 'node.exe'), args, { env }).ended
  t.is(status, 0, text)
  t.regex(text, PASSED)
  finding(t, `under Wine a release is ${/installed in .*/.exec(text)?.[0]}`)
})
