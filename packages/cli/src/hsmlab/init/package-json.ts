import { posix } from 'node:path'
import { shellWord } from '@hsmlab/base'
import { stepIf } from './first-test.ts'
import type { Project } from './project.ts'

export const PACKAGE_JSON = /^package\.json$/

/** The field `packageManager`, without its hash. In a workspace, the top folder has it. */
export const pinnedManagerOf = ({ readAbove }: Project): string | undefined =>
  /"packageManager"\s*:\s*"((?:npm|pnpm|yarn)@[\w.-]+)/.exec(readAbove('package.json'))?.[1]

export const packageManagerOf = (project: Project): string => {
  const pinned = pinnedManagerOf(project)
  if (pinned !== undefined) return pinned.replace(/@.*/, '')
  if (project.folderWith('pnpm-lock.yaml') !== undefined) return 'pnpm'
  return project.folderWith('yarn.lock') === undefined ? 'npm' : 'yarn'
}

/** The texts in one member of package.json, by name. */
const sectionOf = (project: Project, name: string): ReadonlyMap<string, string> => {
  try {
    const manifest = JSON.parse(project.read(PACKAGE_JSON).trim()) as Readonly<Record<string, object | undefined>>
    return new Map(Object.entries(manifest[name] ?? {}).filter(([, value]) => typeof value === 'string'))
  } catch {
    // A missing or invalid file gives the package manager no scripts or dependencies either.
    return new Map()
  }
}

/** Leaves out the placeholder of `npm init`. */
export const scriptsOf = (project: Project): ReadonlyMap<string, string> =>
  new Map([...sectionOf(project, 'scripts')].filter(([, text]) => !text.includes('no test specified')))

/** The version, URL or file of a dependency. */
export const dependencyOf = (project: Project, name: string): string | undefined =>
  sectionOf(project, 'devDependencies').get(name) ?? sectionOf(project, 'dependencies').get(name)

export const hasPackage = (project: Project, name: string): boolean =>
  new RegExp(`"${name}[" ]`).test(project.read(PACKAGE_JSON)) ||
  project.files.some((path) => path.startsWith(`${name}.config.`))

/** The steps without which a colleague or a job could not install the project's packages. */
export const installationSteps = (project: Project): ReadonlyArray<string> => {
  const source = dependencyOf(project, 'hsmlab') ?? ''
  if (source.startsWith('git'))
    return stepIf(
      !project.read(/^\.npmrc$/).includes('allow-git'),
      'For later installations with npm 12, add this to .npmrc:\nallow-git=root',
    )
  const tarball = /^(?:file:|(?=\.))(.*\.tgz)$/.exec(source)?.[1]
  if (tarball === undefined) return []
  if (!project.isInRepository(tarball))
    return [`Other machines lack ${tarball}. Copy it into the project, and install that copy.`]
  return stepIf(
    /^\*\.tgz/m.test(project.readNearest('.gitignore')),
    `Commit hsmlab's tarball, although .gitignore has *.tgz:\ngit add --force ${shellWord(posix.normalize(tarball))}`,
  )
}
