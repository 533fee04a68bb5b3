import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { root } from '../../support/repository.ts'
import { run } from '../../support/run.ts'
import { toolOf } from '../../support/tools.ts'
import { fact, type Facts } from './facts.ts'

const jarOf = (name: string): string => join(root, 'packages/jce-provider/dist', name)

/** Only hsmlab and JUnit call the members with these types. */
const INTERNAL = /hsmlab\.(?:jce|client)\.|ExtensionContext/

const classFacts = (name: string, members: string): Facts =>
  ['public', ...(members.match(/(?<=^ {2}public ).*(?=;)/gm) ?? [])]
    .filter((member) => !INTERNAL.test(member))
    .map((member) => fact('java', name, member.replaceAll(/\b(?:[a-z]\w*\.)+|\b(?:final|synchronized) /g, '')))

/** The algorithms and the public members of the JCE provider, and the methods of the JUnit extension. */
export const javaFacts = async (t: ExecutionContext): Promise<Facts> => {
  const [provider, extension] = [jarOf('cloudhsm-jce.jar'), jarOf('hsmlab-junit.jar')]
  const program = join(root, 'test/released/offered/ListJava.java')
  const { status, stdout, text } = await run(toolOf(t, 'java'), ['-cp', provider, program, provider, extension])
  t.is(status, 0, text)
  const output = stdout.toString()
  return [
    ...[...output.matchAll(/^algorithm (\S+) (.*)$/gm)].map(([, type = '', name = '']) => fact('java', type, name)),
    ...[...output.matchAll(/^public [a-z ]*(?:class|interface) ([\w.$]+)(.*?)^\}/gms)].flatMap(
      ([, name = '', members = '']) => classFacts(name, members),
    ),
  ]
}
