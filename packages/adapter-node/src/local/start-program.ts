import type { spawn } from 'node:child_process'
import { accessSync, constants, statSync } from 'node:fs'
import { delimiter, basename, join } from 'node:path'
import crossSpawn from 'cross-spawn'

/** `spawn` for a program that a person named. It also starts `npm` and other batch files on Windows. */
export const startProgram = crossSpawn as typeof spawn

const isExecutable = (path: string): boolean => {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false
  }
}

/** Whether this machine has the program. Windows names the endings of programs in PATHEXT, and looks in the current folder too. */
export const canStart = (program: string): boolean => {
  const { PATH = '', PATHEXT } = process.env
  const folders = [...(PATHEXT === undefined ? [] : ['.']), ...PATH.split(delimiter)]
  const places = basename(program) === program ? folders.map((folder) => join(folder, program)) : [program]
  const endings = ['', ...(PATHEXT?.split(';') ?? [])]
  return places.some((place) => endings.some((ending) => isExecutable(place + ending)))
}
