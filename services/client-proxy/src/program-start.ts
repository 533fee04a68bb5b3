import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { readClientConfiguration } from '@hsmlab/client'
import type { ClientTool, HasClientFiles } from '@hsmlab/ports'
import { readText } from '@hsmlab/user-files'
import type { ProgramStart } from './program-list.ts'
import { originOf, type OwnSettings, type RemoteProgram } from './settings-files.ts'

/** The name under which the JCE provider sends settings that come from no file. */
const NO_FILE = 'CloudHsmProviderConfig'

const clustersIn = (text: string): ReadonlyArray<string> => {
  const read = readClientConfiguration(text)
  return E.isLeft(read) ? [] : read.right.configuration.clusters.map((cluster) => JSON.stringify(cluster))
}

/**
 * Remembers where a process got its settings, because a configure tool may change them before the next start. If hsmlab cannot see that
 * file, the settings that the process sent stand for it.
 */
export const programStart = (
  { clientFiles }: HasClientFiles,
  own: OwnSettings | undefined,
  remote: RemoteProgram | undefined,
  wanted?: string,
): ProgramStart => {
  const origin = own && originOf({ own, remote, tool: 'pkcs11' })
  const sent = origin === undefined ? '' : E.getOrElse(() => '')(readText(origin.bytes))
  const read = async (tool: ClientTool, path?: string): Promise<string | undefined> => {
    const text = await clientFiles.configuration(tool, path)
    return E.isRight(text) ? text.right : undefined
  }
  const path = remote === undefined && /^(?:[/\\]|[a-z]:).*\.cfg$/i.test(origin?.name ?? '') ? origin?.name : undefined
  const atStart = origin && path !== undefined ? Promise.all([read(origin.tool, path), read(origin.tool)]) : []

  /** The file that a configure tool has written into the data folder since the start. hsmlab reads two of these files by itself. */
  const ofDataFolder = async (tool: ClientTool): Promise<OwnSettings | undefined> => {
    const text = remote === undefined ? await read(tool) : undefined
    if (text === undefined) return own
    return tool === 'pkcs11' || tool === 'cli' ? undefined : utf8Bytes(`${text}\0${tool}\0etc/cloudhsm-${tool}.cfg`)
  }

  const ofFile = async (tool: ClientTool): Promise<OwnSettings | undefined> => {
    const [before, inDataBefore] = await atStart
    // A program in a container may have another file at the same path.
    if (before === undefined || !clustersIn(sent).every((cluster) => clustersIn(before).includes(cluster))) return own
    const text = await read(tool, path)
    if (text === undefined) return own
    // An installed client that was never configured prefers the data folder's file.
    const asInstalled = path?.replace(/[^/\\]+[/\\][^/\\]+$/, 'lib/hsmlab/unconfigured.cfg')
    const isUnconfigured = inDataBefore === undefined && text === (await read(tool, asInstalled))
    return isUnconfigured ? ofDataFolder(tool) : utf8Bytes(`${text}\0${tool}\0${path}`)
  }

  const isInCode = sent.includes('hsm_ca_fingerprints')
  const foundNoFile = origin === undefined || (origin.name === NO_FILE && !isInCode)
  const id = JSON.stringify([
    sent,
    origin?.name,
    wanted,
    remote && [remote.serverName, remote.credentials?.certificates],
  ])
  return { id, remote, wanted, isInCode, current: foundNoFile ? ofDataFolder : ofFile }
}
