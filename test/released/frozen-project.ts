import { cp, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { makeProject, type Project } from '../kits/project.ts'
import type { Owner } from '../support/instance.ts'
import { root } from '../support/repository.ts'

/** A copy of `frozen/`, with this build of hsmlab installed. */
export const frozenProject = async (owner: Owner): Promise<Project> => {
  const project = await makeProject(owner)
  await cp(join(root, 'test/released/frozen'), project.folder, { recursive: true })
  await symlink(join(root, 'node_modules/@types'), project.file('node_modules/@types'))
  return project
}
