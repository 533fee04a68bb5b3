/** The rule for every file that a command writes for the user: it replaces only an empty file, or an earlier output of the same kind. */
import { createReadStream } from 'node:fs'
import { lstat, rm, stat, truncate, writeFile } from 'node:fs/promises'
import { buffer } from 'node:stream/consumers'
import * as E from 'fp-ts/lib/Either.js'
import { namedPath } from './named-file.ts'
import { OUTPUT_KINDS, type OutputKind } from './output-kinds.ts'
import { tryFile } from './try-file.ts'
import { writeWholeFile } from './whole-file.ts'

export type Output = readonly [path: string, kind: OutputKind]

/** Left: a message for users. */
type FileResult = Promise<E.Either<string, void>>

/** A page begins with its styles, and a scenario's JSON report with its hits. */
const START_BYTES = 1024 * 1024

/** The user's shell has chosen the file behind these paths. */
const STREAM = /^\/dev\/(?:stdout|stderr|fd\/\d+)$/

/** A device or a pipe has no content to lose. A folder, or a path that cannot be reached, fails the write itself. */
const hasContent = async (file: string): Promise<boolean> => {
  const found = STREAM.test(file) ? undefined : await stat(file).catch(() => undefined)
  return found?.isFile() === true && found.size > 0
}

const checkOutput = async ([path, kind]: Output): FileResult => {
  const file = namedPath(path)
  if (!(await hasContent(file))) return E.right(undefined)
  const start = await tryFile(`Cannot check whether ${path} may be replaced`, () =>
    buffer(createReadStream(file, { end: START_BYTES - 1 })),
  )
  if (E.isLeft(start)) return start
  const [name, isOfKind] = OUTPUT_KINDS[kind]
  return isOfKind(start.right.toString(), start.right)
    ? E.right(undefined)
    : E.left(`${path} exists, and is not ${name} of hsmlab. Choose another path, or remove the file.`)
}

const sharedPaths = (outputs: ReadonlyArray<Output>): ReadonlyArray<string> =>
  outputs.flatMap(([path, kind], index) => {
    const file = namedPath(path)
    const other = outputs.slice(0, index).find((each) => namedPath(each[0]) === file && each[1] !== kind)
    return other === undefined || STREAM.test(file) || file === '/dev/null'
      ? []
      : `${path} cannot be both ${OUTPUT_KINDS[other[1]][0]} and ${OUTPUT_KINDS[kind][0]}. Choose another path.`
  })

const forEachOutput = async (outputs: ReadonlyArray<Output>, run: (output: Output) => FileResult): FileResult => {
  const problems = [...sharedPaths(outputs)]
  for (const output of outputs) {
    const result = await run(output)
    if (E.isLeft(result)) problems.push(result.left)
  }
  return problems.length === 0 ? E.right(undefined) : E.left(problems.join('\n'))
}

/** Call it with all outputs of a command, before its work. Left: one line for each path that must not be written. */
export const checkOutputs = (outputs: ReadonlyArray<Output>): FileResult => forEachOutput(outputs, checkOutput)

/** Like `checkOutputs`, and removes the earlier outputs, even if another path is refused. A link stays, and its file is emptied. */
export const removeOutputs = (outputs: ReadonlyArray<Output>): FileResult =>
  forEachOutput(outputs, async (output) => {
    const [file, checked] = [namedPath(output[0]), await checkOutput(output)]
    if (E.isLeft(checked) || !(await hasContent(file))) return checked
    return tryFile(`Cannot remove the earlier report ${output[0]}`, async () =>
      (await lstat(file)).isSymbolicLink() ? truncate(file) : rm(file, { force: true }),
    )
  })

/** Checks and atomically writes an output. A link, a pipe or a device such as /dev/stdout is written to instead of replaced. */
export const writeOutput = async (output: Output, content: string | Iterable<string>): FileResult => {
  const [file, checked] = [namedPath(output[0]), await checkOutput(output)]
  if (E.isLeft(checked)) return checked
  return tryFile(`Cannot write ${output[0]}`, async () => {
    const present = await lstat(file).catch(() => undefined)
    await (present === undefined || present.isFile() ? writeWholeFile(file, content) : writeFile(file, content))
  })
}
