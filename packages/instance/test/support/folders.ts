import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import type { ExecutionContext } from 'ava'

/** The texts of files, by their relative paths. */
export type Files = Readonly<Record<string, string>>

export const writeFiles = (root: string, files: Files): void => {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true })
    writeFileSync(join(root, name), text, { mode: 0o600 })
  }
}

export const folderWith = (t: ExecutionContext, files: Files = {}): string => {
  const root = mkdtempSync(join(tmpdir(), 'hsmlab-'))
  t.teardown(() => rmSync(root, { recursive: true, force: true }))
  writeFiles(root, files)
  return root
}

export const filesIn = (root: string): Files =>
  Object.fromEntries(
    readdirSync(root, { recursive: true, encoding: 'utf8' })
      .filter((name) => statSync(join(root, name)).isFile())
      .map((name) => [name.replaceAll('\\', '/'), readFileSync(join(root, name), 'utf8')]),
  )

/** Files that contain their own names. */
export const namedFiles = (...names: ReadonlyArray<string>): Files =>
  Object.fromEntries(names.map((name) => [name, name]))
