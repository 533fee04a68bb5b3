import test from 'ava'
import { system } from '@hsmlab/adapter-node/local'
import type { Command } from '@hsmlab/scenario'
import { containerProblem } from '../src/host/container-command.ts'

const NOT_ENDED = /cannot end a container/
const ACCEPTED = /^$/
const onPosix = (pattern: RegExp): RegExp => (system.shell === 'shell' ? pattern : NOT_ENDED)

const CASES: ReadonlyArray<readonly [Command, RegExp]> = [
  [['docker', 'run', '--hsmlab', 'signer', 'serve', '-d'], onPosix(ACCEPTED)],
  ['docker run --network host -e AWS_ENDPOINT_URL signer', onPosix(ACCEPTED)],
  ['docker compose up -d database && ./signer', ACCEPTED],
  [['python3', 'docker', 'run'], ACCEPTED],
  [['docker', 'run', '--rm', 'signer'], onPosix(/would not reach .* docker run --hsmlab IMAGE/)],
  [['sh', '-c', 'exec docker container run signer'], onPosix(/would not reach/)],
  [['docker', 'run', '--hsmlab', '-e', 'NAME=a b', '-itd', 'signer'], onPosix(/detached/)],
  ['sudo -E docker run --hsmlab signer', NOT_ENDED],
  ['/usr/bin/docker run --hsmlab signer', NOT_ENDED],
  ['docker --context other run --hsmlab signer', NOT_ENDED],
  ['docker compose run signer', NOT_ENDED],
  ['podman run signer', NOT_ENDED],
]

test('a container is refused if it cannot reach the instance, or if hsmlab cannot end it', (t) => {
  for (const [command, pattern] of CASES) t.regex(containerProblem(command)?.message ?? '', pattern, String(command))
})
