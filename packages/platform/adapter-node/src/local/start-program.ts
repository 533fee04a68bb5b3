import { spawn, type SpawnOptions } from 'node:child_process'
import { accessSync, constants, statSync } from 'node:fs'
import { basename, delimiter, join } from 'node:path'
import { spawn as crossSpawn } from 'cross-spawn'

const isExecutable = (path: string): boolean => {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false
  }
}

/** Whether the program is installed. Windows lists executable extensions in PATHEXT, and also searches the current folder. */
export const canStart = (program: string): boolean => {
  const { PATH = '', PATHEXT } = process.env
  const folders = [...(PATHEXT === undefined ? [] : ['.']), ...PATH.split(delimiter)]
  const places = basename(program) === program ? folders.map((folder) => join(folder, program)) : [program]
  const endings = ['', ...(PATHEXT?.split(';') ?? [])]
  return places.some((place) => endings.some((ending) => isExecutable(place + ending)))
}

/**
 * `spawn` for a user-supplied program. It also starts `npm` and other batch files on Windows. cross-spawn alone would pass a missing
 * program to cmd.
 */
export const startProgram = ((program: string, args: ReadonlyArray<string>, options: SpawnOptions) =>
  (canStart(program) ? crossSpawn : spawn)(program, args, options)) as typeof spawn
