import { mkdir, symlink, writeFile } from 'node:fs/promises'
import { delimiter, join } from 'node:path'
import type { ExecutionContext } from 'ava'
import type { KeyHistory } from '@hsmlab/audit'
import { SH } from '@hsmlab/ports/programs'
import type { Home } from '../support/instance.ts'
import { read, root } from '../support/repository.ts'
import { type CommandResult, killGroup, type launch, run } from '../support/run.ts'
import { until } from '../support/until.ts'

export const GUIDE = 'docs/connect/README.md'

/** The pages whose programs share one project. */
export const guideText = (): string =>
  [GUIDE, 'docs/connect/typescript.md', 'docs/connect/pkcs11.md'].map(read).join('')

/** The examples of the reference page, as one module. */
export const referenceJobs = (): string =>
  /^\/\/ jobs\.mjs\n(.*?)^```$/ms.exec(read('docs/connect/typescript.md'))?.[1] ?? ''

/** Writes the programs of the guide into a project that links to this clone. Returns a shell in that project. */
export const guideProject = async ({
  file,
  folder,
  data,
}: Home): Promise<(lines: string) => Promise<CommandResult>> => {
  await mkdir(file('node_modules'))
  await symlink(root, file('node_modules/hsmlab'))
  for (const [, name = '', text = ''] of guideText().matchAll(/^```js\n\/\/ (\S+)\n(.*?)^```$/gms))
    await writeFile(file(name), text)
  const PATH = [join(root, 'node_modules/.bin'), process.env['PATH']].join(delimiter)
  const env = { ...process.env, PATH, HSMLAB_DATA: data }
  return (lines) => run(SH, ['-ec', lines], { cwd: folder, env, millisMax: 900_000 })
}

type Child = ReturnType<typeof launch>

/** Returns a function that waits for further output of `child` to match, and fails if `child` exits first. */
export const outputOf = (t: ExecutionContext, child: Child): ((pattern: RegExp) => Promise<string>) => {
  let [text, isClosed] = ['', false]
  t.teardown(() => killGroup(child))
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (text += chunk.toString()))
  child.once('close', () => (isClosed = true))
  return async (pattern) => {
    const from = text.length
    const further = await until(
      () => Promise.resolve(text.slice(from)),
      (each) => isClosed || pattern.test(each),
    )
    t.regex(further, pattern, text)
    return further
  }
}

/** The example's count of signatures, if none has failed. */
export const totalIn = (t: ExecutionContext, output: string): number => {
  const total = /^Total: ([1-9]\d*) signed and verified, \d+\/s, \d+ retried, 0 failed, longest pause \d+ ms$/m
  t.regex(output, total)
  t.log(total.exec(output)?.[0])
  return Number(total.exec(output)?.[1])
}

/** Kills a zone while the example signs, presses Ctrl-C once it has signed again, and returns its total. */
export const signsThrough = async (
  t: ExecutionContext,
  example: Child,
  killZone: () => Promise<unknown>,
): Promise<number> => {
  const prints = outputOf(t, example)
  await prints(/^[1-9]\d* signed/m)
  await killZone()
  await prints(/^(\d+) signed.*\n(?!\1 )\d+ signed/m)
  process.kill(-example.pid!, 'SIGINT')
  return totalIn(t, await prints(/^Total: .*\n/m))
}

/** The audit lists an attempt that lost its HSM as a refusal. */
export const auditCounts = (t: ExecutionContext, { totals }: KeyHistory, signatures: number): void =>
  void t.deepEqual(
    totals.flatMap(({ kind, by, what, count }) =>
      kind === 'failure' || kind === 'refusal' ? [] : { kind, by, what, count },
    ),
    [{ kind: 'use', by: 'user1', what: 'sign', count: signatures }],
  )
