import { join } from 'node:path'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { succeeds } from '../support/cluster.ts'
import { root } from '../support/repository.ts'
import { frozenProject } from './frozen-project.ts'
import { buildDeclarations, exportFacts } from './offered/export-facts.ts'
import { assertOffered, KINDS } from './offered/facts.ts'

/** `frozen/` is a project that was written for 0.9.0. If one of these tests fails, fix hsmlab and leave the project as it is. */

const TSC = [join(root, 'node_modules/typescript/bin/tsc'), '--strict', '--module', 'nodenext', '--target', 'es2022']

test.serial('the exports of all releases are still offered', async (t) => {
  await buildDeclarations()
  assertOffered(t, KINDS.exported, await exportFacts())
})

test.serial('a TypeScript program of 0.9.0 compiles and passes, with its settings and fixtures', async (t) => {
  await buildDeclarations()
  const project = await frozenProject(t)
  for (const args of [[...TSC, '--types', 'node', 'program.mts'], ['program.mjs']]) {
    const { status, text } = await project.run(NODE, ...args)
    t.is(status, 0, text)
  }
  t.is(project.strayRequests(), 0)
})

// offered.int.test.ts runs zone-outage.yaml, for its report.
test.serial('the scenario key-store of 0.9.0 passes', async (t) =>
  succeeds(t, await frozenProject(t), 'chaos', 'run', 'key-store.yaml', '--fresh'),
)

test.serial(
  'the scenario own-program of 0.9.0 fails nowhere, and is inconclusive because its commands make no call',
  async (t) => {
    const { status, text } = await (await frozenProject(t)).hsmlab('chaos', 'run', 'own-program.yaml', '--fresh')
    t.is(status, 5, text)
  },
)

test.serial('a scenario of 0.9.0 with many forms of values is still valid', async (t) =>
  succeeds(t, await frozenProject(t), 'chaos', 'check', 'many-forms.yaml'),
)
