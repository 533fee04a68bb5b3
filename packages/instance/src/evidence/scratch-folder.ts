import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { resolve } from 'node:path'
import { system } from '@hsmlab/adapter-node/local'

export type ScratchFolder = Readonly<{ path: string; remove: () => void }>

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const
const REMOVAL = { recursive: true, force: true, maxRetries: 3 }

/** The system closes this program's input when its parent ends, even by SIGKILL. */
const CLEANER = `process.stdin.on('close', () => fs.rmSync(process.argv[1], ${JSON.stringify(REMOVAL)})).resume()`

/** Creates a private temporary folder for secrets, which does not outlast this process. Rejects with the system's error. */
export const scratchFolder = async (): Promise<ScratchFolder> => {
  const path = mkdtempSync(resolve(tmpdir(), 'hsmlab-read-'))
  const cleaner = spawn(process.execPath, ['-e', CLEANER, path], {
    detached: true,
    windowsHide: true,
    stdio: ['pipe', 'ignore', 'ignore'],
    env: { ...process.env, NODE_OPTIONS: '' },
  })
  const remove = (): void => {
    try {
      rmSync(path, REMOVAL)
    } catch {
      // A copy may still be adding files. The cleaner tries again.
    }
    process.off('exit', remove)
    for (const name of SIGNALS) process.off(name, onSignal)
    cleaner.stdin.destroy()
  }
  const onSignal = (name: NodeJS.Signals): void => {
    // A command that handles the signal itself needs the folder until it exits.
    if (process.listenerCount(name) > 1) return
    remove()
    process.kill(process.pid, name)
  }
  process.on('exit', remove)
  for (const name of SIGNALS) process.on(name, onSignal)
  cleaner.unref()
  try {
    await once(cleaner, 'spawn')
    await system.files.makePrivate(path)
    return { path, remove }
  } catch (cause) {
    remove()
    throw cause
  }
}
