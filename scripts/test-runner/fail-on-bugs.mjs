import { existsSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { randomUUID } from 'node:crypto'

/**
 * ava loads this in each test process. The process fails if it, or an instance that it started, has reported a bug, even if a client
 * retried and no test noticed.
 */

const path = join(tmpdir(), `hsmlab-bugs-${randomUUID()}`)
process.env.HSMLAB_BUG_FILE = path

process.on('exit', () => {
  if (!existsSync(path)) return
  console.error(`A process of these tests has reported a bug:\n${readFileSync(path, 'utf8').replaceAll('\\n', '\n')}`)
  rmSync(path)
  process.exitCode = 1
})
