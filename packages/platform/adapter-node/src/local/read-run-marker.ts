import { readFile } from 'node:fs/promises'
import type { InstancePaths } from './instance-paths.ts'

/** The time in a log's `runMarker`, in microseconds. It is 0 if the file is empty or unreadable, and `undefined` if there is no such file. */
export const readRunMarker = ({ runMarker }: InstancePaths, log: string): Promise<number | undefined> =>
  readFile(runMarker(log), 'utf8').then(
    (text) => (/^\d{1,16}$/.test(text) ? Number(text) : 0),
    (cause: NodeJS.ErrnoException) => (cause.code === 'ENOENT' ? undefined : 0),
  )
