import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { followGuide, hasValidToken } from './guide-setup.ts'

test("the guide signs a JWT in ten lines, with jose and CloudHSM's provider", async (t) => {
  const project = await followGuide(t, await startInstance(t, { args: ['--strict'] }))
  if (project === undefined) return
  const { text } = await project.type('node --openssl-config=hsm.cnf jwt.mjs')
  t.true(await hasValidToken(project.folder, text), text)
  t.true((await readFile(join(project.folder, 'jwt.mjs'), 'utf8')).trimEnd().split('\n').length <= 10)
})
