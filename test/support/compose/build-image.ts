import { cp, mkdir, realpath, rm, symlink } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { temporaryFolder } from '../ci/machine.ts'
import { run } from '../run.ts'
import { toolOf } from '../tools.ts'
import { makeDebianImage } from './debian-image.ts'
import type { Docker } from './dockerd.ts'
import { copyNodeLicence, NODE_IMAGE } from './images.ts'

/**
 * Builds an image with Node, its headers, npm and these Debian packages. The tests' Docker has no network, so npm's cache is filled on the host
 * from `scratch`, a copy of the project, which is then removed.
 */
export const makeBuildImage = async (
  t: ExecutionContext,
  docker: Docker,
  scratch: string,
  packages: ReadonlyArray<string>,
): Promise<void> => {
  const [overlay, npm, node] = [await temporaryFolder(t), toolOf(t, 'npm'), await realpath(process.execPath)]
  const fetched = await run(npm, ['ci', '--ignore-scripts', '--no-audit', '--cache', join(overlay, 'npm')], {
    cwd: scratch,
  })
  t.is(fetched.status, 0, fetched.text)
  await rm(scratch, { recursive: true })
  await mkdir(join(overlay, 'usr/local/bin'), { recursive: true })
  await cp(node, join(overlay, 'usr/local/bin/node'))
  await cp(join(node, '../../include/node'), join(overlay, 'usr/local/include/node'), { recursive: true })
  await cp(dirname(dirname(await realpath(npm))), join(overlay, 'usr/local/npm'), {
    recursive: true,
    verbatimSymlinks: true,
  })
  copyNodeLicence(join(overlay, 'usr/local'))
  await symlink('../npm/bin/npm-cli.js', join(overlay, 'usr/local/bin/npm'))
  const registry = (await run(npm, ['config', 'get', 'registry'])).stdout.toString().trim()
  const variables = { npm_config_cache: '/npm', npm_config_offline: 'true', npm_config_registry: registry }
  await makeDebianImage(t, docker, { image: NODE_IMAGE, packages, overlay, variables })
}
