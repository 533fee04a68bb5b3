import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import type { ExecutionContext } from 'ava'
import type { Product, Arguments } from '../support/product.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

const LOOK_MILLIS = 500

export const CANARY = 'canary in the mine'

/** The AWS CLI and psql at a product; `undefined` where they or PostgreSQL are missing. */
export const databaseTools = (t: ExecutionContext) => {
  const [command, psql] = [requireTool(t, 'aws'), requireTool(t, 'psql')]
  if (command === undefined || psql === undefined || requireTool(t, 'postgres') === undefined) return undefined
  return {
    /** Answers what the AWS CLI prints, with text as its format. */
    awsAt:
      ({ ready, env }: Pick<Product, 'env' | 'ready'>) =>
      async (...args: Arguments): Promise<string> =>
        (await run(command, ['--endpoint-url', ready.endpoint, '--output', 'text', ...args], { env })).text.trim(),
    /** `url`: `USER:PASSWORD@ADDRESS:PORT/DATABASE`. */
    sql: async (url: string, ...statements: Arguments): Promise<string> =>
      (await run(psql, [`postgresql://${url}`, '-qAt', ...statements.flatMap((each) => ['-c', each])])).text.trim(),
  }
}

/** Asks until the answer begins with the status `wanted`, or is an error of that name. Throws when a database has failed: that lasts. */
export const untilSaid = async (ask: () => Promise<string>, wanted: string): Promise<void> => {
  for (let said = await ask(); said.split('\t')[0] !== wanted && !said.includes(`(${wanted})`); said = await ask()) {
    if (/^(failed|hardware-failure)/.test(said)) throw new Error(said)
    await after(LOOK_MILLIS)
  }
}

/** Whether a file below `folder` has these bytes in it. Running servers remove files at any time. */
export const hasBytes = async (folder: string, bytes: string): Promise<boolean> => {
  const gone = (cause: NodeJS.ErrnoException): string => {
    if (cause.code !== 'ENOENT') throw cause
    return ''
  }
  for (const entry of await readdir(folder, { withFileTypes: true, recursive: true })) {
    if (entry.isFile() && (await readFile(join(entry.parentPath, entry.name)).catch(gone)).includes(bytes)) return true
  }
  return false
}
