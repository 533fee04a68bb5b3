/** Servers with real libraries, in the search and in the incidents. The package `explore` tests more variants in virtual time. */

import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { root } from '../support/repository.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { idsOf, runExplore } from './explored.ts'
import { incidentOf } from './incidents.ts'
import { privateHome } from './private-home.ts'

const URL = 'http://127.0.0.1:$PORT/'
const inServers = (name: string) => join(root, 'test/own-program/servers', name)

/** A string is a mode of kms-server.cjs, and numbers are the arguments of supervised.py. */
type Server = string | readonly [number, number]

const prepare = async (t: ExecutionContext, server: Server, request = URL) => {
  const home = await privateHome(t, {
    OPOSSUM: toolOf(t, 'opossum'),
    PYTHONPATH: join(root, 'examples/signers'),
  })
  const command =
    typeof server === 'string'
      ? [NODE, inServers('kms-server.cjs'), server]
      : [toolOf(t, 'python with tenacity'), '-B', inServers('supervised.py'), ...server.map(String)]
  return { home, args: ['--request', request, '--', ...command] }
}

const SIGN = 'serving,C_Sign#1,error,persistent,unavailable'

/** The server, its faults, the id of its finding, and its advice or notes. */
const SEARCHES: Record<string, readonly [Server, string, string | undefined, RegExp, string?]> = {
  "the SDK's retries alone": ['sdk-only', 'kms:Encrypt', undefined, /^$/],
  opossum: ['opossum', 'kms:Encrypt', undefined, /needs more than \d+ s to serve again/],
  'opossum, which opens before it is ready': [
    'opossum',
    'start-up,persistent',
    undefined,
    /needs more than/,
    `curl -fs ${URL}`,
  ],
  'a fallback to plain text': [
    'opossum-fallback',
    'kms:Encrypt#1,persistent',
    undefined,
    /every request succeeds, although/,
  ],
  'a breaker that never closes': [
    'opossum-never-closes',
    'unavailable',
    'no-recovery/error/kms:Encrypt',
    /within 65 s/,
  ],
  'an uncaught error in a request': [
    'uncaught-in-request',
    'persistent',
    'no-recovery/error/kms:Encrypt',
    /after 3 failed calls/,
  ],
  'an uncaught error in a timer': [
    'uncaught-in-timer',
    'kms:GenerateRandom#1,persistent',
    'no-recovery/error/kms:GenerateRandom',
    /after 3 failed calls/,
  ],
  'an uncaught error after it has outlived a failure': [
    'uncaught-in-probe',
    'kms:Encrypt#1,persistent',
    'no-recovery/error/kms:Encrypt',
    /dies of an uncaught error/,
  ],
  'tenacity and a supervisor': [
    [3, 5],
    SIGN,
    undefined,
    /check that a supervisor restarts it.* Its last output: .*503/,
  ],
  'tenacity, a supervisor and curl': [
    [3, 2],
    SIGN,
    undefined,
    /check that a supervisor restarts it/,
    `curl -fs ${URL}`,
  ],
  'an exit at the first error': [[1, 1], SIGN, 'no-recovery/error/C_Sign', /after 1 failed call\./],
}

for (const [title, [server, only, id, text, request]] of Object.entries(SEARCHES)) {
  test.serial(`the search ${id === undefined ? 'passes' : 'fails'} a server with ${title}`, async (t) => {
    if (!hasTools(t, 'opossum', 'python with tenacity', 'curl')) return
    const { home, args } = await prepare(t, server, request)
    // On a busy machine, the default timeout would outlast the breaker.
    const found = await runExplore(home, '--timeout', '20s', '--only', only, ...args)
    t.deepEqual([found.status, idsOf(found)], id === undefined ? [0, []] : [1, [id]], JSON.stringify(found.findings))
    t.regex([...found.findings.flatMap(({ sentence, cure }) => [sentence, cure]), ...found.notes].join(' '), text)
  })
}

/** The server, its incident, and the effect. */
const INCIDENTS: Record<string, readonly [Server, string, RegExp]> = {
  "the SDK's retries alone": ['sdk-only', 'during-backup', /^lost 1 request$/],
  'opossum, which opens': ['opossum-sensitive', 'during-backup', /^lost \d{2,} requests$/],
  tenacity: [[5, 5], 'throttled', /^survived$/],
  'a supervisor': [[1, 2], 'throttled', /^lost \d+ requests The server exits after repeated failures/],
  'an exit at the first error': [[1, 1], 'during-backup', /^down until restarted$/],
}

for (const [title, [server, name, expected]] of Object.entries(INCIDENTS)) {
  test.serial(`${name} has the right effect on a server with ${title}`, async (t) => {
    if (!hasTools(t, 'opossum', 'python with tenacity')) return
    const { home, args } = await prepare(t, server)
    const { outcome, effect = outcome, notes = [], text } = await incidentOf(home, name, '--fail-on', '4', ...args)
    t.regex([effect, ...notes].join(' '), expected, text)
    t.regex(text, effect?.startsWith('down') === true ? /: FAILED/ : /: PASSED/)
  })
}
