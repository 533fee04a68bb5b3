import { linux, macos } from './posix.ts'
import type { System } from './system.ts'
import { windows } from './windows.ts'

/** The operating system of this process. Other Unix systems are treated like macOS. */
export const system: System = process.platform === 'win32' ? windows : process.platform === 'linux' ? linux : macos

export { needsSync } from './durability.ts'
export { handOverFile, withFile } from './with-file.ts'
export { type FileSystemSpace, fileSystemSpace } from './file-system-space.ts'
export { isSystemError, systemReason } from '../local/system-reason.ts'
