import { linux, macos } from './posix.ts'
import type { System } from './system.ts'
import { windows } from './windows.ts'

/** The system that this process runs on. Others of the Unix family are most like macOS. */
export const system: System = process.platform === 'win32' ? windows : process.platform === 'linux' ? linux : macos
