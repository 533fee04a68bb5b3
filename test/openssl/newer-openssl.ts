import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { ownProgram, type Program } from '@hsmlab/ports/programs'

/** Writes a script `openssl` into `folder`, which runs OpenSSL 3.5 of a Debian 13 root on this machine's files. */
export const newerOpenssl = async (root: string, folder: string): Promise<Program> => {
  const path = join(folder, 'openssl')
  const script = `#!/bin/sh
libraries=$(echo '${root}'/usr/lib/*-linux-gnu)
exec "$libraries"/ld-linux* --library-path "$libraries" '${root}/usr/bin/openssl' "$@"
`
  await mkdir(folder, { recursive: true })
  await writeFile(path, script, { mode: 0o755 })
  return ownProgram(path)
}
