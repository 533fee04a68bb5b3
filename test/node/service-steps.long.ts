import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { parse, stringify } from 'yaml'
import { hasTools } from '../support/tools.ts'
import { copyService } from './service-setup.ts'

const incident = (name: string): string => `hsmlab chaos run ${name} --scenario gate.yaml`
const search = (fault: string, call: string): string =>
  `hsmlab chaos explore --scenario gate.yaml --only serving --only ${fault} --only '${call}#1'`
const ownTest = (file: string, title: string): string =>
  `hsmlab run --strict -- node --test --test-force-exit --test-timeout 60000 --test-name-pattern '${title}' test/${file}.test.ts`

/** A recovery step, the text whose replacement removes it, and the part of the example's CI job that then fails. */
type Step = Readonly<{ file?: string; from: string; to: string; gate: string; finding: RegExp }>

const STEPS: Readonly<Record<string, Step>> = {
  'the retry of a lost call': {
    from: '[...LOST_CALL, ...LOST_SESSION',
    to: '[...LOST_SESSION',
    gate: incident('hsm-restarts'),
    finding: /fails\/incident\/hsm-restarts/,
  },
  'the backoff': {
    from: 'pauseMillis * (1 + Math.random())',
    to: '0',
    gate: incident('throttled'),
    finding: /incident\/throttled/,
  },
  'the retry of a failed login': {
    from: 'result.catch(() => this.forget(result))',
    to: 'result.catch(() => {})',
    gate: incident('mass-start'),
    finding: /incident\/mass-start/,
  },
  'the cache of handles': {
    from: 'handles.getOrInsertComputed',
    to: 'new Map().getOrInsertComputed',
    gate: incident('one-hsm-left'),
    finding: /incident\/one-hsm-left/,
  },
  'the new session': {
    from: '        session = undefined\n',
    to: '',
    // With one request at a time, a thread that starts later can hide the broken session.
    gate: ownTest('hsm', 'after lose-sessions'),
    finding: /unavailable .* CKR_SESSION_HANDLE_INVALID/,
  },
  'the new login': {
    from: 'this.#login.forget(login)',
    to: 'void 0',
    gate: search('login', 'C_Sign'),
    finding: /no-recovery\/login/,
  },
  'the new handles': {
    from: 'handles?.clear()',
    to: 'void 0',
    gate: search('handles', 'C_SignInit'),
    finding: /no-recovery\/handles/,
  },
  'the login check of a search': {
    from: '.state !== CKS_RW_USER_FUNCTIONS',
    to: '.state < 0',
    gate: ownTest('hsm', 'does not miss'),
    finding: /AssertionError/,
  },
  'the search before a generation': {
    from: '{ label }], signal)).length > 0',
    to: '{ label }], signal)).length < 0',
    gate: ownTest('hsm', 'leaves one pair'),
    finding: /2 !== 1/,
  },
  'the final refusal of a wrong password': {
    from: 'if (this.#loginRefusal)',
    to: 'if (false)',
    gate: ownTest('hsm', 'wrong password'),
    finding: /login-refused/,
  },
  'the new attempt after a shared call has hung': {
    from: 'addAbortListener(signal, () => this.forget(result))',
    to: 'addAbortListener(signal, () => {})',
    gate: ownTest('hsm', 'never returns'),
    finding: /unavailable for 3000 ms/,
  },
  'the time limit': {
    from: 'Promise.race([expired, repeat()])',
    to: '(expired.catch(() => {}), repeat())',
    gate: ownTest('hsm', 'hangs'),
    finding: /timed out/,
  },
  'the first use of the wrapping key': {
    file: 'main.ts',
    from: 'await decryptRecord(',
    to: 'if (false) await decryptRecord(',
    gate: ownTest('service', 'one HSM'),
    finding: /503 !== 200/,
  },
  'the wait of the start': {
    file: 'main.ts',
    from: 'Date.now() > deadline',
    to: 'true',
    gate: ownTest('service', 'start'),
    finding: /"stopped"/,
  },
}

for (const [name, { file = 'hsm.ts', from, to, gate, finding }] of Object.entries(STEPS)) {
  test.serial(`the Node service fails its CI job without ${name}`, async (t) => {
    if (!hasTools(t, 'pkcs11js', 'jose')) return
    const { folder, type } = await copyService(t)
    const change = async (path: string, edit: (text: string) => string): Promise<void> => {
      const text = await readFile(join(folder, path), 'utf8')
      t.not(edit(text), text)
      await writeFile(join(folder, path), edit(text))
    }
    await change(`src/${file}`, (text) => text.replace(from, to))
    await change('gate.yaml', (text) => {
      const scenario = parse(text) as { load: unknown[] }
      return stringify({ ...scenario, load: scenario.load.slice(0, 1) })
    })
    const { status, text } = await type(gate)
    t.is(status, 1, text)
    t.regex(text, finding)
  })
}
