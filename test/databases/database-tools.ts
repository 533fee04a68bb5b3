import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import type { ExecutionContext } from 'ava'
import type { Instance, Arguments } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

const LOOK_MILLIS = 500

export const CANARY = 'canary in the mine'

/** The AWS CLI and psql for an hsmlab instance, or `undefined` if they or PostgreSQL are not installed. */
export const databaseTools = (t: ExecutionContext) => {
  const [command, psql] = [requireTool(t, 'aws'), requireTool(t, 'psql')]
  if (command === undefined || psql === undefined || requireTool(t, 'postgres') === undefined) return undefined
  return {
    /** Runs the AWS CLI, and resolves to its output in text format. */
    awsAt:
      ({ ready, env }: Pick<Instance, 'env' | 'ready'>) =>
      async (...args: Arguments): Promise<string> =>
        (await run(command, ['--endpoint-url', ready.endpoint, '--output', 'text', ...args], { env })).text.trim(),
    /** `url`: `USER:PASSWORD@ADDRESS:PORT/DATABASE`. */
    sql: async (url: string, ...statements: Arguments): Promise<string> =>
      (await run(psql, [`postgresql://${url}`, '-qAt', ...statements.flatMap((each) => ['-c', each])])).text.trim(),
  }
}

/**
 * Polls until the output starts with the status `wanted`, or is an error of that name. Throws if the database has failed, because that
 * status is final.
 */
export const untilStatus = async (ask: () => Promise<string>, wanted: string): Promise<void> => {
  for (
    let output = await ask();
    output.split('\t')[0] !== wanted && !output.includes(`(${wanted})`);
    output = await ask()
  ) {
    if (/^(failed|hardware-failure)/.test(output)) throw new Error(output)
    await after(LOOK_MILLIS)
  }
}

/** Whether any file under `folder` contains these bytes. Running servers may remove files during the search. */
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
