/*
 * hsmlab's mounts cover /opt/cloudhsm. A container that does not configure its client at the start therefore runs with hsmlab's default
 * settings, which never become stale. On AWS it would use the addresses in its image, or in a mount that the override file has replaced.
 */
import { existsSync, statSync } from 'node:fs'
import { isIP } from 'node:net'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { namedPath, readNamedFile, readNamedFileIfAny } from '@hsmlab/adapter-node/local'
import { readYaml } from '@hsmlab/user-files/yaml'
import type { Container } from './containers.ts'
import { type Docker, DockerFailure } from './docker.ts'

const PREFIX = '/opt/cloudhsm'
const FOLDER = `${PREFIX}/etc`
const FILES = ['pkcs11', 'jce', 'dyn', 'openssl-provider', 'cli'].map((tool) => `${FOLDER}/cloudhsm-${tool}.cfg`)

/** `docker cp` cannot read a tmpfs, and the image may have no other program than the shell. */
const PRINT_FILES =
  'for file; do [ ! -e "$file" ] || while read -r line || [ -n "$line" ]; do echo "$line"; done < "$file"; done'
const NO_FILE = /Could not find the file|No such container:path/

const Mount = t.union([t.string, t.partial({ source: t.string, target: t.string })])
const Service = t.type({ volumes: t.array(Mount) })
const ComposeFile = t.type({ services: t.UnknownRecord })

type ServiceContainer = Pick<Container, 'id' | 'image' | 'service' | 'folder' | 'composeFiles' | 'mountTypes'>

/** The text may be a settings file in any layout, or a tar archive of one. */
const addressesIn = (text: string): ReadonlyArray<string> => text.split('"').filter((part) => isIP(part) !== 0)

const describe = (file: string, text: string): ReadonlyArray<string> => {
  const addresses = addressesIn(text)
  return addresses.length === 0 ? [] : [`${file} names ${addresses.join(', ')}`]
}

const usesOwnSettings = async (docker: Docker, { id, mountTypes }: ServiceContainer): Promise<boolean> => {
  if (FILES.some((file) => mountTypes.has(file))) return true
  if (mountTypes.get(FOLDER) !== 'tmpfs') return mountTypes.has(FOLDER) || !mountTypes.has(PREFIX)
  // An image without a shell cannot have run a configure tool.
  return addressesIn(await docker(['exec', id, 'sh', '-c', PRINT_FILES, 'sh', ...FILES]).catch(() => '')).length > 0
}

/** Reads from a container that never starts. Its name is fixed, so that the next run removes it after a kill. */
const settingsOfImage = async (docker: Docker, { id, image }: ServiceContainer): Promise<ReadonlyArray<string>> => {
  const name = `hsmlab-settings-${id.slice(0, 12)}`
  const remove = () => docker(['rm', '--volumes', name]).catch(() => '')
  const read = (file: string): Promise<string> =>
    docker(['cp', '--follow-link', `${name}:${file}`, '-']).catch((error: unknown) => {
      if (error instanceof DockerFailure && NO_FILE.test(error.message)) return ''
      throw error
    })
  await remove()
  await docker(['create', '--name', name, '--network', 'none', '--entrypoint', 'none', image])
  try {
    const found: string[] = []
    for (const file of FILES) found.push(...describe(`the image's ${file}`, await read(file)))
    return found
  } finally {
    await remove()
  }
}

const settingsOfMount = async (mount: t.TypeOf<typeof Mount>, folder: string): Promise<ReadonlyArray<string>> => {
  // A source such as ${FOLDER:-./hsm} has a colon too.
  const [source = '', typedTarget = ''] =
    typeof mount === 'string'
      ? (/^(.+):(\/[^:]*)(?::[\w,]+)?$/.exec(mount)?.slice(1) ?? [])
      : [mount.source, mount.target]
  const target = typedTarget.replace(/\/$/, '')
  const files = FILES.filter((file) => target.startsWith(PREFIX) && `${file}/`.startsWith(`${target}/`))
  if (files.length === 0 || ['', 'programs'].includes(source)) return []
  const path = namedPath(source, folder)
  const unread = [`the mount of ${source}, which hsmlab cannot read`]
  if (!existsSync(path)) return unread
  const paths = statSync(path).isFile() ? [path] : files.map((file) => join(path, file.slice(target.length)))
  const found = paths.map(async (file) => {
    const text = await readNamedFileIfAny(file)
    return E.isLeft(text) ? unread : describe(file, text.right ?? '')
  })
  return (await Promise.all(found)).flat()
}

/** Docker knows only the merged mounts, so the replaced ones come from the files of the project, if those are on this host. */
const declaredMounts = async (file: string, { service, folder }: ServiceContainer) => {
  const read = E.chainW(readYaml)(await readNamedFile(namedPath(file, folder)))
  const own = E.isRight(read) && ComposeFile.is(read.right.value) ? read.right.value.services[service] : undefined
  return Service.is(own) ? own.volumes : []
}

/** Describes each hidden file with HSM addresses. The container must be running. Rejects with a `DockerFailure`. */
export const hiddenSettings = async (docker: Docker, container: ServiceContainer): Promise<ReadonlyArray<string>> => {
  if (await usesOwnSettings(docker, container)) return []
  const mounts = await Promise.all(container.composeFiles.map((file) => declaredMounts(file, container)))
  const mounted = await Promise.all(mounts.flat().map((mount) => settingsOfMount(mount, container.folder)))
  return [...new Set([...mounted.flat(), ...(await settingsOfImage(docker, container))])]
}
