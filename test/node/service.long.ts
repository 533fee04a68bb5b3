import test from 'ava'
import { hasTools } from '../support/tools.ts'
import { copyService } from './service-setup.ts'

test("the Node service's gate passes, and each incident reaches one of its routes", async (t) => {
  if (!hasTools(t, 'npm', 'pkcs11js', 'jose')) return
  const { type } = await copyService(t)
  const { status, text } = await type('npm run gate')
  t.is(status, 0, text)
  const survived = text.matchAll(/^ ?\d+\/40 ([\w-]+), for \w+: survived$/gm).map(([, incident]) => incident)
  t.is(new Set(survived).size, 10, text)
})
