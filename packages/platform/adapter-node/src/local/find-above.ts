import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

/**
 * Finds `file` in the nearest ancestor folder of `moduleUrl`, because a source and its bundle are at different depths. Returns `undefined` if no
 * ancestor has the file.
 */
export const findAboveIfAny = (moduleUrl: string, file: string): string | undefined => {
  let folder = dirname(fileURLToPath(moduleUrl))
  while (!existsSync(join(folder, file))) {
    const above = dirname(folder)
    if (above === folder) return undefined
    folder = above
  }
  return join(folder, file)
}

/** Like `findAboveIfAny`, but throws if the file is missing. */
export const findAbove = (moduleUrl: string, file: string): string => {
  const path = findAboveIfAny(moduleUrl, file)
  if (path === undefined) throw new Error(`There is no ${file} above ${fileURLToPath(moduleUrl)}: has it been built?`)
  return path
}
