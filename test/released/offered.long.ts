import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { root } from '../support/repository.ts'
import { hasTools } from '../support/tools.ts'
import { declaredFacts } from './offered/declared-facts.ts'
import { buildDeclarations, exportFacts } from './offered/export-facts.ts'
import { sortedFacts } from './offered/facts.ts'
import { javaFacts } from './offered/java-facts.ts'
import { observedFacts } from './offered/observed-facts.ts'

/** Writes the facts of this build to `dist/offered.txt`. `npm run docs:offered` copies that file. */

/** The rounds run at once and slow each other down, which exposes more of the facts that depend on timing. */
const ROUNDS = 3

test('the facts of this build are the same in every run', async (t) => {
  if (!hasTools(t, 'libhsmlab_pkcs11.so', 'cloudhsm-jce.jar')) return
  await buildDeclarations()
  const rounds = await Promise.all(Array.from({ length: ROUNDS }, async () => new Set(await observedFacts(t))))
  const observed = sortedFacts(rounds.flatMap((round) => [...round]))
  const all = sortedFacts([...declaredFacts(), ...(await exportFacts()), ...(await javaFacts(t)), ...observed])
  await writeFile(join(root, 'dist/offered.txt'), `${all.join('\n')}\n`)

  const unsteady = observed.filter((line) => !rounds.every((round) => round.has(line)))
  t.deepEqual(unsteady, [], 'Make the precondition of these facts true, or add them to UNSTEADY in observed-facts.ts.')
})
