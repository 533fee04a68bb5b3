import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { readScenario } from '@hsmlab/scenario'
import { recipeOf } from '../src/search/recipe.ts'

const URL = 'http://127.0.0.1:8080/'
const WEB = `{ name: web, kind: http, url: '${URL}' }`
const BATCH = '{ name: batch, kind: command, command: sign, timeout: 2s }'
const BUILT_IN = 'load: [{ name: signers, kind: sign-p256 }]'
const CONTAINER = `program: { service: shop, ready: { port: 8080 } }\nload: [${WEB}]`

const CASES = [
  ['a command client is the program', `load: [${BATCH}]`, undefined, { command: 'sign', timeout: 2000 }],
  [
    'a request needs a program',
    `load: [${WEB}, ${BATCH}]`,
    undefined,
    'its client web has no program to call. Add a program, or remove that client',
  ],
  [
    'one command does not replace two',
    `load: [${BATCH}, { name: other, kind: command, command: verify }]`,
    'mine',
    'one command cannot replace its clients batch, other. Remove the command after --',
  ],
  [
    'a command client is the request of a program',
    `program: { command: serve }\nload: [${BATCH}]`,
    undefined,
    { command: 'serve', request: { command: 'sign', timeout: 2000 } },
  ],
  ['a given command replaces built-in clients', BUILT_IN, 'mine', { command: 'mine' }],
  [
    'a given command replaces a container',
    CONTAINER,
    'mine',
    { command: 'mine', request: { url: URL }, ready: { port: 8080 } },
  ],
  [
    'a container cannot be explored',
    CONTAINER,
    undefined,
    'its program is a Compose service. Name its image after --, as in: -- docker run --hsmlab IMAGE (docs/explore/programs.md#containers)',
  ],
] as const

for (const [title, source, command, expected] of CASES) {
  test(`explore --scenario: ${title}`, (t) => {
    const read = readScenario(`name: x\nduration: 1s\n${source}`)
    const recipe = E.isLeft(read) ? t.fail(JSON.stringify(read.left)) : recipeOf(read.right, command)
    t.deepEqual<unknown, unknown>(E.isLeft(recipe) ? recipe.left : recipe.right.subject, expected)
  })
}
