/**
 * Finds the settings file of a command. A project file, which has `project: true`, applies in its folder and below. Any other file applies
 * only in its own folder, and not to `startCluster()`.
 */

import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { readNamedFile } from '@hsmlab/adapter-node/local'
import type { SettingsOrigin } from '@hsmlab/instance'

/** `text` is Left if the file cannot be read. It then counts as a project file, so that no command runs without its settings. */
export type SettingsFile = SettingsOrigin & Readonly<{ text: E.Either<string, string> }>

/** `notices` name the files that were passed over. */
export type FoundSettings = Readonly<{ settings: SettingsFile | undefined; notices: ReadonlyArray<string> }>

const NAMES = ['hsmlab.yaml', 'hsmlab.yml']

/** A folder and all its parents, nearest first. */
export const foldersFrom = (folder: string): ReadonlyArray<string> =>
  dirname(folder) === folder ? [folder] : [folder, ...foldersFrom(dirname(folder))]

const open = async (file: string): Promise<SettingsFile> => {
  const text = await readNamedFile(file, undefined, { mayBeEmpty: true })
  const { isProjectFile } = await import('../settings-file.ts')
  return { file, text, isProject: E.isLeft(text) || isProjectFile(text.right) }
}

const noticeOf = ({ file, text, isProject }: SettingsFile, used: SettingsFile | undefined): string => {
  if (E.isLeft(text)) return `${file} is not used. ${text.left}`
  return isProject || dirname(file) === dirname(used?.file ?? '')
    ? `${file} is not used, because ${used?.file} takes its place.`
    : `${file} is not used here. To use it in subfolders and in startCluster(), add "project: true" to it.`
}

/** `config`: the value of `--config`, or false for no file. */
export const findSettings = async (
  config?: string | boolean,
  onlyProject = false,
  from = process.cwd(),
): Promise<FoundSettings> => {
  if (config === false) return { settings: undefined, notices: [] }
  if (typeof config === 'string') return { settings: await open(resolve(from, config)), notices: [] }
  const files: SettingsFile[] = []
  for (const folder of foldersFrom(from)) {
    files.push(
      ...(await Promise.all(
        NAMES.map((name) => join(folder, name))
          .filter(existsSync)
          .map(open),
      )),
    )
    if (files.some(({ isProject }) => isProject)) break
  }
  const settings = files.find(({ file, isProject }) => isProject || (!onlyProject && dirname(file) === from))
  // Behind the file that is used, only a project file or its twin in the same folder could be expected to apply.
  const end = settings === undefined ? files.length : files.indexOf(settings)
  const passedOver = files.filter(
    ({ file, isProject }, index) =>
      index < end || (index > end && (isProject || dirname(file) === dirname(settings?.file ?? ''))),
  )
  return { settings, notices: passedOver.map((each) => noticeOf(each, settings)) }
}

/** The notices of a suite whose instance has the settings of the surrounding run. */
export const noticesInRun = async (ofRun: string | undefined): Promise<ReadonlyArray<string>> => {
  const { settings } = await findSettings()
  return settings === undefined || settings.file === ofRun
    ? []
    : [`${settings.file} is not used, because the surrounding hsmlab command chooses the settings.`]
}
