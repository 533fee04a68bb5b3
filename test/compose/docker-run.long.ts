import { cp, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { temporaryFolder } from '../support/ci/machine.ts'
import { makeDebianImage } from '../support/compose/debian-image.ts'
import { DEBIAN_IMAGE } from '../support/compose/images.ts'
import { openTerminal } from '../support/compose/terminal.ts'
import { read, root } from '../support/repository.ts'

const IN_CONTAINER = 'docker run --hsmlab signer '
const DOCKERFILE = `FROM ${DEBIAN_IMAGE}\nCOPY . /signers\nWORKDIR /signers\nUSER 1234\n`

/** Sends the signal to a search whose container ignores SIGTERM, and waits until that container is gone. */
const interrupted = (signal: string): string => `
  set -m
  hsmlab chaos explore -- sh -c "true; ${IN_CONTAINER} sh -c 'trap : TERM; while :; do sleep 1; done'" &
  until [ -n "$(docker ps --quiet)" ]; do kill -0 $!; sleep 0.2; done
  kill -${signal} $!; wait $! || true
  for try in $(seq 120); do [ -n "$(docker ps --all --quiet)" ] || exit 0; sleep 0.5; done; exit 1`

test('docker run gives the same results as a process on the host, and leaves no container behind', async (t) => {
  const terminal = await openTerminal(t, {})
  if (terminal === undefined) return
  const folder = await temporaryFolder(t)
  const type = (lines: string): Promise<string> => terminal.type(folder, lines)
  await makeDebianImage(t, terminal.dockerd, { image: DEBIAN_IMAGE, packages: ['python3'] })
  await cp(join(root, 'examples/signers'), folder, { recursive: true })
  await writeFile(join(folder, 'Dockerfile'), DOCKERFILE)
  await type('docker build --tag signer .')

  const request =
    'import os, urllib.request as r; print(r.urlopen(os.environ["AWS_ENDPOINT_URL"] + "/health").status, os.environ["no_proxy"])'
  await writeFile(join(folder, 'request.sh'), `${IN_CONTAINER} python3 -c '${request}' > answer`)
  const withRequest = "hsmlab chaos run mass-start --setup 'sh request.sh' -- python3 corrected.py && cat answer"
  t.regex(await type(withRequest), /^200 \.company\.test,/m)

  /** The ids of the findings, and the exit code. */
  const verdictOf = async (line: string): Promise<string> => {
    const output = await type(`${line} && echo 'status 0' || echo "status $?"`)
    t.log(output)
    return [...new Set(output.match(/(?<=\()[a-z-]+\/[^\s)]+|^status \d+$/gm))].join(' ')
  }
  const [job = '', server = ''] = read('docs/explore/programs.md').match(/^hsmlab .* docker run .*$/gm) ?? []
  const search = job.replace(' -- ', ' --jobs 2 --only crash --only race -- ')
  const restart = server.replace('incidents', 'mass-start')
  const cases = [
    [search, /:race status 1$/],
    // This program holds a file lock, so its second run hangs if the crashed container still runs.
    [search.replace('two_copies', 'corrected'), /^status 0$/],
    [restart, /status 1$/],
    [restart.replace('careless', 'careful'), /^status 0$/],
  ] as const
  for (const [line, expected] of cases) {
    const verdict = await verdictOf(line)
    t.regex(verdict, expected, line)
    t.is(await type('docker ps --all --quiet'), '')
    t.is(verdict, await verdictOf(line.replace(IN_CONTAINER, '')))
  }

  t.regex(await type(`! ${search.replace('--hsmlab', '--hsmlab --name fixed')}`), /Docker has failed.*leave out --name/)
  for (const signal of ['INT', 'KILL']) await type(interrupted(signal))
  t.is(await terminal.proxied(), '')
})
