import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Heard } from '../bus/eavesdropper.ts'
import type { CommandResult } from '../run.ts'
import type { Haystack } from './needles.ts'

/** Every file in a folder and the folders below it; sockets have no content. */
export const filesIn = async (folder: string): Promise<ReadonlyArray<Haystack>> => {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true })
  return Promise.all(
    entries
      .filter((entry) => entry.isFile())
      .map(async (entry) => {
        const name = join(entry.parentPath, entry.name)
        return { name, bytes: await readFile(name) }
      }),
  )
}

/** All messages on the bus, in one haystack for each subject. */
export const busHaystacks = (heard: ReadonlyArray<Heard>): ReadonlyArray<Haystack> => {
  const bySubject = new Map<string, Buffer[]>()
  for (const { subject, data, headers } of heard) {
    const payloads = bySubject.get(subject) ?? []
    payloads.push(data, Buffer.from(`\n${headers === undefined ? '' : [...headers].join()}\n`))
    bySubject.set(subject, payloads)
  }
  // Subject names are searched too, because an inbox name could contain a secret.
  const subjects = { name: 'the subjects', bytes: Buffer.from([...bySubject.keys()].join('\n')) }
  return [...[...bySubject].map(([name, payloads]) => ({ name, bytes: Buffer.concat(payloads) })), subjects]
}

/** The output of all commands. */
export const outputHaystack = (commands: ReadonlyArray<CommandResult>): Haystack => ({
  name: 'what commands printed',
  bytes: Buffer.concat(commands.flatMap(({ stdout, stderr }) => [stdout, Buffer.from(stderr)])),
})
