import type { Disk } from '@hsmlab/ports'
import type { HasSha256, Mac, Seal } from './seal.ts'

export type HasDisk = Readonly<{ disk: Disk }>

/** The dependencies and keys that all modules of one log share. */
export type LogContext = HasDisk & HasSha256 & Readonly<{ mac: Mac; seal: Seal; identity: string; genesis: Uint8Array }>
