import { join } from 'node:path'
import { NODE } from '@hsmlab/ports/programs'
import { root } from '../support/repository.ts'

export const variant = (name: string): string => join(root, 'test/own-program/variants', name)

export const FIXTURES = ['--fixtures', variant('fixtures.yaml')]

/** The command of an example. A Python program runs in a copy of examples/signers, and a Node program needs the repository's packages. */
export const commandOf = (example: string): ReadonlyArray<string> =>
  example.endsWith('.mjs') ? [NODE, join(root, 'examples', example)] : ['python3', '-B', ...example.split(' ')]

export const requestOf = (example: string): ReadonlyArray<string> =>
  example.startsWith('server_') ? ['--request', 'http://127.0.0.1:$PORT/'] : []

/** Changes to an example that must not change its verdict. */
export const VARIATIONS: Readonly<Record<string, typeof commandOf>> = {
  'slowed down': (example) =>
    example.endsWith('.mjs')
      ? ['sh', '-c', 'sleep 2; exec "$@"', 'sh', ...commandOf(example)]
      : commandOf(example).toSpliced(2, 0, variant('slow.py')),
  'with an unrelated write': (example) => ['sh', variant('with-status.sh'), ...commandOf(example)],
}
