import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Owner } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { loadCompiler } from '../support/typescript.ts'
import { programOf } from './data-members.ts'

/** Compiles each value as a literal of its type, so that a missing, an undeclared and a wrong member are all errors. */
export const typeErrors = async (
  t: Owner,
  values: ReadonlyArray<readonly [type: string, value: unknown]>,
): Promise<ReadonlyArray<string>> => {
  const folder = await mkdtemp(join(tmpdir(), 'event-types-'))
  t.teardown(() => rm(folder, { recursive: true }))
  const from = (name: string): string => JSON.stringify(join(root, 'packages/node-client/src/events', name))
  const lines = [
    `import type { EventData } from ${from('event-data.ts')}`,
    `import type { HsmlabEvent } from ${from('items.ts')}`,
    ...values.map(([type, value], index) => `const value${index}: ${type} = ${JSON.stringify(value)}`),
  ]
  const path = join(folder, 'values.mts')
  await writeFile(path, lines.join('\n'))
  const program = programOf([path])
  const source = program.getSourceFile(path)
  return program.getSemanticDiagnostics(source).map(({ messageText, start = 0 }) => {
    const line = lines[source?.getLineAndCharacterOfPosition(start).line ?? 0]
    return `${loadCompiler().flattenDiagnosticMessageText(messageText, ' ')} In: ${line}`
  })
}
