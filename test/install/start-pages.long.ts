import test, { type ExecutionContext } from 'ava'
import { makeHome } from '../support/instance.ts'
import { ownNetwork } from '../support/own-network.ts'
import { followText, type PageOptions } from '../support/page.ts'
import { read, root } from '../support/repository.ts'
import { hasTools, toolOf } from '../support/tools.ts'

/** Types the README and some first pages in an empty folder, without a running instance. */

const AS_DEPENDENCY = `mkdir node_modules && ln -s '${root}' node_modules/hsmlab`

const follow = async (t: ExecutionContext, text: string, options: PageOptions): Promise<boolean> =>
  followText(t, { data: (await makeHome(t)).folder, env: process.env }, 'start', text, {
    millisMax: 900_000,
    ...options,
  })

/** A host on which the pages' ports, addresses and /opt are free. The test is root, so `sudo` has nothing to do. */
const followOnOwnHost = async (t: ExecutionContext, text: string, options: PageOptions): Promise<void> => {
  if (!hasTools(t, 'root', 'busybox', 'mount')) return
  const inNetwork = await ownNetwork(t, toolOf(t, 'busybox'))
  await follow(t, text, {
    ...options,
    enter: (command, args) => inNetwork(toolOf(t, 'unshare'), ['--mount', command, ...args]),
    // Node may be installed below /opt.
    preparation: `mkdir opt opt-work && mount -t overlay -o lowerdir=/opt,upperdir=opt,workdir=opt-work overlay /opt || exit
      busybox ip addr add 192.168.7.10/32 dev lo || exit
      sudo() { "$@"; }
      trap 'hsmlab down' EXIT
      ${options.preparation ?? ''}`,
  })
}

const block = (steps: string): string => `\`\`\`console\n${steps}\n\`\`\`\n`

test('npm start runs three HSMs until Ctrl-C', async (t) => {
  const steps = `$ set -m; npm --prefix '${root}' start >output 2>&1 &
$ until grep 'is ready' output; do kill -0 $! || exit; sleep 0.2; done
$ hsmlab status | grep -c 'hsm-.*ACTIVE'
3
$ kill -INT -- -$!; while kill -0 -- -$!; do sleep 0.2; done
$ ! hsmlab status`
  await followOnOwnHost(t, block(steps), { preparation: 'export HSMLAB_DATA=$PWD/data' })
})

test('chaos explore finds the lost key of the example, and passes the corrected program', async (t) => {
  const explore = (program: string): string =>
    `$ hsmlab chaos explore --only persistent --setup 'node ${program}' -- node ${program}`
  await follow(t, block(`${explore('buggy.mjs')}\n…rank 1, data loss…\n${explore('corrected.mjs')}\nNo findings. …`), {
    preparation: `cp -R '${root}/examples/data-key/.' . && ln -s '${root}/node_modules' .`,
    failing: /buggy\.mjs/,
  })
})

test('the search of docs/explore/README.md finds the replaced key, and both printed commands repeat the finding', async (t) => {
  const page = read('docs/explore/README.md')
  const printed = [...page.matchAll(/^ +(?:Repeat|Debug): +(.*)/gm)].map(([, command]) => `$ ${command}\n…rank 1…\n`)
  t.is(printed.length, 2)
  await follow(t, page, {
    tools: ['python3'],
    preparation: AS_DEPENDENCY,
    failing: /^hsmlab/,
    checks: printed.join(''),
  })
})

test('in docs/chaos/scenarios.md, the first signer fails the outage and the second one passes', async (t) => {
  await follow(t, read('docs/chaos/scenarios.md'), {
    tools: ['python3'],
    preparation: AS_DEPENDENCY,
    failing: /no_retry/,
    checks: '$ test -s hsmlab-reports/az-outage.html\n$ hsmlab chaos scenarios\n…az-outage…',
  })
})

test('the client of docs/connect/aws-client.md generates a key through the socket, and lists it over the network', async (t) => {
  await followOnOwnHost(t, read('docs/connect/aws-client.md'), {
    tools: ['pkcs11-tool'],
    checks: `$ cd / && env -u HSMLAB_DATA pkcs11-tool --module /opt/cloudhsm/lib/libcloudhsm_pkcs11.so -l -p user1:password1 -O
…label:…first`,
  })
})
