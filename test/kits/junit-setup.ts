import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import type { Arguments } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { toolOf } from '../support/tools.ts'
import type { Project } from './project.ts'

const DEBIAN = '/usr/share/java'
const JARS = join(root, 'packages/jce-provider/dist/*')

/** Debian's JUnit 5 and hsmlab's jars. */
const libraries = (): string =>
  readdirSync(DEBIAN)
    .filter((name) =>
      /^(junit-(jupiter|platform)-|apiguardian|opentest4j|picocli|univocity)\D*(4j\D*)?\.jar$/.test(name),
    )
    .filter((name) => !/standalone|runner|suite|migration/.test(name))
    .map((name) => join(DEBIAN, name))
    .concat(JARS)
    .join(':')

/** Compiles sources of the project. Warnings are errors. */
export const compile = async (t: ExecutionContext, project: Project, ...sources: Arguments): Promise<void> => {
  const options = ['-Xlint:all,-path', '-Werror', '-cp', libraries(), '-d', 'classes']
  const { status, text } = await project.run(toolOf(t, 'javac'), ...options, ...sources)
  t.is(status, 0, text)
}

/** The arguments for `java` that run compiled test classes with JUnit's console launcher. The report goes to `reports`. */
export const launcher = (...classes: Arguments): Arguments => [
  '-DHSM_USER=user1',
  '-DHSM_PASSWORD=password1',
  '-cp',
  `${libraries()}:classes`,
  'org.junit.platform.console.ConsoleLauncher',
  '--disable-ansi-colors',
  '--reports-dir=reports',
  ...classes.map((name) => `--select-class=${name}`),
]
