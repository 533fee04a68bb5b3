import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'

/** A larger file counts as changed, because a copy that was made ahead is quicker than the comparison. */
const COMPARED_BYTES_MAX = 64 * 1024

const isSameEntry = (path: string, other: string): boolean => {
  const [a, b] = [statSync(path), statSync(other)]
  if (a.isDirectory()) return b.isDirectory() && isSameFolder(path, other, () => true)
  const isAlike = a.isFile() && a.mode === b.mode && a.size === b.size && a.size <= COMPARED_BYTES_MAX
  return isAlike && readFileSync(path).equals(readFileSync(other))
}

const isSameFolder = (folder: string, other: string, isWanted: (name: string) => boolean): boolean => {
  const names = readdirSync(folder).filter(isWanted)
  return (
    names.length === readdirSync(other).filter(isWanted).length &&
    names.every((name) => isSameEntry(join(folder, name), join(other, name)))
  )
}

/** True if the entries of both folders that `isWanted` accepts are known to have the same content. */
export const hasSameFiles: typeof isSameFolder = (...args) => {
  try {
    return isSameFolder(...args)
  } catch {
    // An entry is missing or unreadable.
    return false
  }
}
