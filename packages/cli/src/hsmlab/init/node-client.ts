/** Chooses how the first test of a Node project reaches the HSMs. */

import { stepIf } from './first-test.ts'
import type { NodeRunner } from './node-commands.ts'
import { dependencyOf, PACKAGE_JSON, packageManagerOf } from './package-json.ts'
import { type Project, template } from './project.ts'

export const KMS_CLIENT = '@aws-sdk/client-kms'
/** The first two depend on pkcs11js. pnpm hides it from the project, so each binding has its own template. */
const BINDINGS = ['node-webcrypto-p11', 'graphene-pk11', 'pkcs11js']
const ADD_ON = 'pkcs11js/build/Release/pkcs11.node'
const ALLOWS_BUILD = /(?:allowScripts|allowBuilds|onlyBuiltDependencies|dependenciesMeta)\b(?:[^\]}]|\}(?=,))*pkcs11js/
const HOW_TO_ALLOW: Readonly<Record<string, string>> = {
  npm: 'npm approve-scripts pkcs11js && npm rebuild pkcs11js',
  pnpm: 'pnpm approve-builds',
  yarn: 'Add "dependenciesMeta": { "pkcs11js": { "built": true } } to package.json, and run yarn install.',
}

export const isInstalled = (project: Project, name: string): boolean =>
  project.folderWith(`node_modules/${name}`) !== undefined

export const bindingOf = (project: Project): string | undefined =>
  BINDINGS.find((name) => dependencyOf(project, name) !== undefined)

/** The package that the test imports. Without one, the test uses a client of hsmlab's own. */
export const clientOf = (project: Project, runner: NodeRunner): string | undefined => {
  const usesAws = isInstalled(project, KMS_CLIENT) || /"@?aws-(?:sdk|crypto)["/]/.test(project.read(PACKAGE_JSON))
  return bindingOf(project) ?? (usesAws && runner !== 'ava' ? KMS_CLIENT : undefined)
}

export const isBuilt = (project: Project): boolean =>
  isInstalled(project, ADD_ON) || isInstalled(project, `.pnpm/node_modules/${ADD_ON}`)

/** Recent package managers skip the script that compiles pkcs11js, unless the project allows it. */
export const buildSteps = (project: Project): ReadonlyArray<string> =>
  stepIf(
    bindingOf(project) !== undefined &&
      !ALLOWS_BUILD.test(project.readAbove('package.json') + project.readAbove('pnpm-workspace.yaml')),
    `Allow the install script that compiles pkcs11js, and commit that setting:\n${HOW_TO_ALLOW[packageManagerOf(project)]}`,
  )

export const templateFor = (project: Project, runner: NodeRunner): string => {
  const client = clientOf(project, runner)
  if (client === undefined) return template(runner === 'ava' ? 'ava.test.js' : 'client.test.js')
  if (client === KMS_CLIENT) return template('hsmlab.test.js')
  return template(runner === 'ava' ? 'pkcs11.ava.test.js' : 'pkcs11.test.js').replace(/.*pkcs11js\.js'\n/, () =>
    template(`${client}.js`).replace('export ', ''),
  )
}
