import { cp, readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import type { Report } from '@hsmlab/scenario'
import { makeDebianImage } from '../support/compose/debian-image.ts'
import { builtContext, DEBIAN_IMAGE, makeNodeImage, NODE_IMAGE, withStrictModes } from '../support/compose/images.ts'
import { commandsUnder, openTerminal } from '../support/compose/terminal.ts'
import { root } from '../support/repository.ts'
import { hasTools, toolOf } from '../support/tools.ts'

const EXAMPLE = 'examples/compose'

test('the application in examples/compose keeps signing while Docker takes zones down', async (t) => {
  if (!hasTools(t, 'curl', 'pytest with PyKCS11')) return
  const terminal = await openTerminal(t, { NODE_IMAGE, BASE_IMAGE: DEBIAN_IMAGE })
  if (terminal === undefined) return
  await makeNodeImage(terminal.dockerd, toolOf(t, 'busybox'))
  await makeDebianImage(t, terminal.dockerd, { image: DEBIAN_IMAGE, packages: ['python3-pykcs11'] })
  const clone = builtContext()
  t.teardown(() => rm(clone, { recursive: true, force: true }))
  const folder = join(clone, EXAMPLE)
  await cp(join(root, EXAMPLE), folder, { recursive: true })
  withStrictModes(folder)

  const text = await terminal.type(
    folder,
    commandsUnder(`${EXAMPLE}/README.md`, 'An application that signs while zones fail'),
  )
  t.regex(text, /[\da-f]{128}\n/, 'curl gets a signature')
  const report = JSON.parse(await readFile(join(folder, 'hsmlab-reports/zones.json'), 'utf8')) as Report
  t.is(report.verdict, 'passed')
  t.regex(text, /kill-az us-east-1a[^]*pause-az us-east-1b[^]*cut us-east-1c[^]*kill-service nats-us-east-1a/)
})
