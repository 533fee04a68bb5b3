import test from 'ava'
import { followSection } from '../support/page.ts'
import { startInstance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { SEARCH, VARYING } from './readme-sections.ts'

test("the README's search finds the lost key, and passes the corrected program", async (t) => {
  await followSection(t, await startInstance(t, { permanent: true }), 'README.md', SEARCH, {
    preparation: `mkdir examples && cp -R '${root}/examples/data-key' examples/ && ln -s '${root}/node_modules' .`,
    failing: /buggy\.mjs/,
    varying: VARYING,
    millisMax: 600_000,
  })
})
