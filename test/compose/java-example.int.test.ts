import { join } from 'node:path'
import test from 'ava'
import { temporaryFolder } from '../support/ci/machine.ts'
import { read, root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'

const EXAMPLE = 'examples/compose/java'

test("the guide shows the example's override file, and no other file of the example mentions hsmlab", (t) => {
  const [override = ''] = read(`${EXAMPLE}/compose.override.yaml`).split('    build:')
  t.true(read('docs/chaos/containers.md').includes(override.replaceAll('../../..', '../hsmlab')))
  for (const name of ['Dockerfile', 'start.sh', 'Signer.java', 'compose.yaml'])
    t.notRegex(read(`${EXAMPLE}/${name}`), /hsmlab/i)
})

test('the Java example compiles without a warning', async (t) => {
  if (!hasTools(t, 'javac', 'cloudhsm-jce.jar')) return
  const options = ['-Xlint:all', '-Werror', '-cp', toolOf(t, 'cloudhsm-jce.jar'), '-d', await temporaryFolder(t)]
  t.like(await run(toolOf(t, 'javac'), [...options, join(root, EXAMPLE, 'Signer.java')]), { status: 0, text: '' })
})
