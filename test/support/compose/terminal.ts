import { mkdir, rm, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { execute } from '@hsmlab/ports/programs'
import { temporaryFolder } from '../ci/machine.ts'
import { bin } from '../instance.ts'
import { read } from '../repository.ts'
import { hasTools, optionalTool, toolOf } from '../tools.ts'
import { type Docker, startDockerd } from './dockerd.ts'
import { builtContext, makeNatsImage, makeNodeImage, NATS_IMAGE, NODE_IMAGE } from './images.ts'
import { startStandInProxy } from './stand-in-proxy.ts'

/** Building the image takes minutes. */
const LINES_MILLIS_MAX = 1_200_000

/** A user's shell on a machine with Docker. `type` runs lines in a folder and returns their output, or throws if a line fails. */
export type Terminal = Readonly<{
  dockerd: Docker
  type: (folder: string, lines: string) => Promise<string>
  /** The requests that have reached the proxy of Docker's settings. */
  proxied: () => Promise<string>
}>

/**
 * Opens a shell with `docker compose` and `hsmlab` in the network of a private Docker daemon. Returns `undefined` if the test was skipped.
 */
export const openTerminal = async (
  t: ExecutionContext,
  variables: NodeJS.ProcessEnv,
): Promise<Terminal | undefined> => {
  const plugin = optionalTool(t, 'compose v2')
  if (plugin === undefined || !hasTools(t, 'nats-server', 'dpkg-query')) return undefined
  const dockerd = await startDockerd(t)
  if (dockerd === undefined) return undefined
  await makeNatsImage(dockerd, toolOf(t, 'nats-server'), toolOf(t, 'busybox'))
  const home = await temporaryFolder(t)
  await mkdir(join(home, 'cli-plugins'))
  await symlink(plugin, join(home, 'cli-plugins/docker-compose'))
  await symlink(bin('hsmlab'), join(home, 'hsmlab'))
  const PATH = `${home}:${process.env['PATH'] ?? ''}`
  const env = { ...dockerd.env, DOCKER_CONFIG: home, PATH, NATS_IMAGE, ...variables }
  t.teardown(async () => {
    const ids = (await dockerd.docker('ps', '--all', '--quiet')).text.split('\n').filter(Boolean)
    if (ids.length > 0) await dockerd.docker('rm', '--force', ...ids)
  })
  const type: Terminal['type'] = async (cwd, lines) => {
    const shell = dockerd.enter(toolOf(t, 'bash'), ['-ec', `exec </dev/null 2>&1\n${lines}`])
    const result = await execute(...shell, { cwd, env, timeout: LINES_MILLIS_MAX, maxBuffer: 1 << 26 }).catch(
      (cause: unknown) => {
        throw new Error(`${lines}\n${String((cause as Readonly<{ stdout?: string }>).stdout).slice(-6000)}`)
      },
    )
    return result.stdout
  }
  return { dockerd, type, proxied: await startStandInProxy(t, dockerd, home) }
}

/** Returns a function that runs commands in a clone whose image is built, or `undefined` if the test was skipped. */
export const builtClone = async (t: ExecutionContext): Promise<((lines: string) => Promise<string>) | undefined> => {
  const terminal = await openTerminal(t, { NODE_IMAGE })
  if (terminal === undefined) return undefined
  await makeNodeImage(terminal.dockerd, toolOf(t, 'busybox'))
  const clone = builtContext()
  t.teardown(() => rm(clone, { recursive: true, force: true }))
  await terminal.type(clone, 'docker compose build')
  return (lines) => terminal.type(clone, lines)
}

/** The first commands under a heading of a page. */
export const commandsUnder = (page: string, heading: string): string => {
  const [, below = ''] = read(page).split(`# ${heading}\n`)
  const [, block] = /^```console\n(.*?)^```$/ms.exec(below) ?? []
  if (block === undefined) throw new Error(`${page} has no commands under ${heading}`)
  return block.replaceAll(/^\$ /gm, '')
}
