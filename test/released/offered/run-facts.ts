import { cp, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { NODE } from '@hsmlab/ports/programs'
import { makeProject } from '../../kits/project.ts'
import { bin, type Owner } from '../../support/instance.ts'
import { root } from '../../support/repository.ts'
import { run } from '../../support/run.ts'
import { fact, type Facts } from './facts.ts'
import { observerOf } from './observer.ts'

type SearchReport = Readonly<{ findings?: ReadonlyArray<Readonly<{ id: string }>> }>

/** The facts of the commands that start their own instance, or need none. */
export const runFacts = async (owner: Owner): Promise<Facts> => {
  const project = await makeProject(owner)
  await cp(join(root, 'test/released/offered/project'), project.folder, { recursive: true })
  const { add, json, text, note, file, facts } = observerOf(project)

  await json('chaos run zone-outage.yaml --fresh')
  await file('hsmlab-reports/zone-outage.json')
  await text('chaos run own-program.yaml --fresh --require-hit')
  await text('chaos run no-such-scenario --fresh')

  const search = await json('chaos explore --only C_Login --timeout 2m --jobs 1 -- node list-keys.mjs')
  const { findings = [] } = JSON.parse(search) as SearchReport
  add(findings.map(({ id }) => fact('json', 'hsmlab chaos explore\t.findings[].id', `= ${id}`)))

  await text('run --max calls=0 -- node list-keys.mjs')
  await file('hsmlab-reports/profile.json')
  await writeFile(project.file('fails.sh'), 'exit 7')
  for (const command of ['sh fails.sh', './fails.sh', 'no-such-program']) await text(`run --empty -- ${command}`)
  await text('run --empty --max calls=0 -- true')
  await text('run --fixtures missing.yaml -- true')

  note('hsmlab temporary', await run(NODE, [bin('hsmlab'), 'temporary', '--json'], { cwd: project.folder }))
  await json('simulate --seed 1 --runs 1')
  await json('init --runner pytest')
  return facts()
}
