import { join } from 'node:path'
import test from 'ava'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { startInstance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { findTool, hasTools, toolOf } from '../support/tools.ts'
import type { HintCase } from './hint-case.ts'
import { KEY_CASES } from './key-cases.ts'
import { SETUP_CASES } from './setup-cases.ts'

const scriptOf = ({ setup = '', call, follow = 'hint', outcome }: HintCase): string => `
${PROGRAMS_ON_PATH}
set -eE
trap 'echo "Failed: $BASH_COMMAND" >&2; tail -n 5 setup.log >&2' ERR
. "$HERE/functions.sh"
call() { ${call}; }
{ :
${setup}
} >setup.log
refused call
${outcome === undefined ? '' : `if ${outcome}; then echo 'The hint is not needed.'; exit 1; fi`}
${follow}
${outcome ?? 'call'}`

for (const each of [...KEY_CASES, ...SETUP_CASES]) {
  const { title, command, up = [], tools = [] } = each
  test.serial(`the hint "${command}" helps with ${title}`, async (t) => {
    if (!hasTools(t, 'bash', 'cc', 'pkcs11.h', 'openssl', 'pkcs11-tool', 'libhsmlab_pkcs11.so', ...tools)) return
    const instance = await startInstance(t, { args: up })
    t.teardown(() => instance.hsmlab('down', '--data', instance.file('other'))) // Some cases start a second instance.
    const env = {
      ...instance.env,
      HERE: join(root, 'test/hints'),
      COMMAND: command,
      M: findTool('libhsmlab_pkcs11.so'),
      P11_KIT_MODULE: findTool('p11-kit-client.so'),
      AWS: findTool('aws'),
    }
    const { status, text } = await run(toolOf(t, 'bash'), ['-c', scriptOf(each)], { cwd: instance.folder, env })
    t.is(status, 0, text)
  })
}
