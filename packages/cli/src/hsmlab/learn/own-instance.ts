import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { NOT_RUNNING, readInstanceFile, withControl } from '@hsmlab/adapter-node/local'
import { shellWord } from '@hsmlab/base'
import { type Exercise, isOwnInstance } from '@hsmlab/learn'
import type { Problem } from '@hsmlab/operator-api'
import { startDetached } from '../detach.ts'

/** The data folder for an exercise. `usual`: the folder that other commands would use. */
export const folderOf = (exercise: Exercise, usual: string): string =>
  exercise.own === undefined || isOwnInstance(exercise, usual) ? usual : resolve(exercise.own.folder)

/** Starts a separate instance for an exercise that needs one, unless it is already running. A new one gets the Region of the instance on `usual`. */
export const startOwnInstance = async (
  { own }: Exercise,
  folder: string,
  usual: string,
  print: (text: string) => void,
): Promise<E.Either<Problem, unknown>> => {
  if (own === undefined) return E.right(undefined)
  const running = await withControl(folder, async () => E.right(undefined))
  if (E.isRight(running) || running.left.code !== NOT_RUNNING) return running
  print(
    `This exercise needs a cluster of its own. Starting it in ${folder}\nIt runs until you stop it: hsmlab down --data ${shellWord(folder)}\n\n`,
  )
  const region = existsSync(folder) ? undefined : (await readInstanceFile(usual))?.region
  const options = [...(own.options?.split(' ') ?? []), ...(region === undefined ? [] : ['--region', region])]
  return startDetached(folder, [...options, '--port', '0', '--console-port', '0', '--no-config', '--data', folder])
}
