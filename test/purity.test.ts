import { join, relative } from 'node:path'
import test from 'ava'
import { execute, NODE } from '@hsmlab/ports/programs'
import { root } from './support/repository.ts'

/** One import of a package that runs only on Node would bring Node's types into all of tsconfig.pure.json, without an error. */

const filesOf = async (project: string): Promise<ReadonlyArray<string>> => {
  const args = [join(root, 'node_modules/typescript/bin/tsc'), '--listFilesOnly', '-p', join(root, project)]
  const { stdout } = await execute(NODE, args, { maxBuffer: Infinity })
  return stdout.split('\n').map((path) => relative(root, path))
}

const isOfPlatform = (path: string): boolean => /@types\/node\/|\/lib\.(dom|webworker)\./.test(path)

test('pure code is checked without the types of Node and of browsers', async (t) => {
  const files = await filesOf('tsconfig.pure.json')
  t.true(['domain/src/index.ts', 'hsm-node/src/index.ts'].every((end) => files.some((path) => path.endsWith(end))))
  t.deepEqual(files.filter(isOfPlatform), [])
  t.true((await filesOf('tsconfig.json')).some(isOfPlatform))
})
