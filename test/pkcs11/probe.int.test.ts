import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { makeHome, PIN, startInstance } from '../support/instance.ts'
import { read, root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'

const PROBE = join(root, 'examples/probe/probe.py')
const KNOWN_ANSWERS = join(root, 'examples/probe/known-answers.ini')

/** Every known answer that hsmlab does not give, by the reason. An entry that no longer differs fails the test too. */
const EXCEPTIONS = {
  FIPS: {
    'cakeys measured the opposite of Cosmian':
      'generate AES with SENSITIVE true: expected CKR_ATTRIBUTE_VALUE_INVALID, got CKR_OK',
    'Besu does not say which of the two keys was refused, or why':
      'wrap a derived key with AES_GCM: expected CKR_KEY_HANDLE_INVALID, got CKR_OK',
  },
  NON_FIPS: {},
}

type Place = Readonly<{ env: NodeJS.ProcessEnv; file: (name: string) => string }>

const compare = (t: ExecutionContext, expected: string, actual: string) =>
  run(toolOf(t, 'python3'), [PROBE, 'compare', expected, actual])

/** Runs the probe through OpenSC's spy, which logs every call that reaches the library. */
const record = async (t: ExecutionContext, place: Place, library: string, pin: string, mode = 'FIPS') => {
  const [log, path] = [place.file('spy.log'), place.file('answers.ini')]
  await writeFile(log, '')
  const env = { ...place.env, PKCS11SPY: library, PKCS11SPY_OUTPUT: log, PKCS11_PIN: pin }
  const args = [PROBE, 'record', '--mode', mode, toolOf(t, 'pkcs11-spy.so'), path]
  const { status, text } = await run(toolOf(t, 'python3'), args, { env })
  const calls = (await readFile(log, 'latin1')).split(/^\d+: (?=C_)/m).slice(1)
  return { status, text, path, calls, logins: calls.filter((call) => call.startsWith('C_Login')) }
}

const assertSafe = async (
  t: ExecutionContext,
  { status, text, path, calls, logins }: Awaited<ReturnType<typeof record>>,
) => {
  t.is(status, 0, text)
  t.is(logins.length, 1)
  t.regex(logins.join(''), /CKU_USER[^]*CKR_OK/)
  t.deepEqual(
    calls.filter((call) => /^C_(Find|Set|Destroy|InitToken|InitPIN)/.test(call)),
    [],
  )
  const creations = calls.filter((call) => /^C_(Generate|Create|Copy|Unwrap|Derive)/.test(call))
  const templates = creations.flatMap((call) => call.split(/Template\[\d+\]/).slice(1))
  t.true(creations.length > 100 && templates.length > creations.length)
  t.deepEqual(
    templates.filter((template) => !/CKA_TOKEN +False/.test(template)),
    [],
  )
  const handles = (pattern: RegExp) => [...calls.join('').matchAll(pattern)].map(([, handle]) => handle)
  const own = new Set(handles(/^\[out\] \S*h\w*(?:Key|Object) = (\w+)/gm))
  const used = handles(/^\[in\] h\w*(?:Key|Object) = (\w+)/gm)
  t.true(used.length > 100)
  t.deepEqual(
    used.filter((handle) => !own.has(handle)),
    [],
  )
  const recording = await readFile(path, 'utf8')
  t.notRegex(recording + text, /user1|password1/)
  const harmless = / = (CKR_\w+|not listed|not asked: [\w ,]+|true|false|\d{1,3}( bytes)?|\d+-\d+[a-z_ ]*)$/
  const others = recording.split('\n').filter((line) => line.includes(' = ') && !harmless.test(line))
  t.is(
    others.map((line) => line.split(' = ')[0]).join(', '),
    'mode, date, cryptoki, library, firmware, library manufacturer, slot number, token label, token manufacturer, token model, token flags, token limits',
  )
}

for (const [mode, exceptions] of Object.entries(EXCEPTIONS)) {
  test.serial(`in ${mode} mode, hsmlab gives the known answers, and the manual has its score`, async (t) => {
    if (!hasTools(t, 'python3', 'pkcs11-spy.so', 'libhsmlab_pkcs11.so')) return
    const instance = await startInstance(t, { args: ['--strict', '--mode', mode, '--ecdh-without-kdf'] })
    // A throttled call is no answer.
    t.like(await instance.hsmlab('chaos', 'call', 'C_GenerateKey', '--error', 'CKR_FUNCTION_FAILED', '--times', '2'), {
      status: 0,
    })
    const recorded = await record(t, instance, toolOf(t, 'libhsmlab_pkcs11.so'), PIN, mode)
    await assertSafe(t, recorded)
    const lines = (await compare(t, KNOWN_ANSWERS, recorded.path)).text.trim().split('\n')
    t.deepEqual(lines.slice(0, -1), Object.values(exceptions))
    const [score = 'no score'] = /\d+ of \d+/.exec(lines.at(-1) ?? '') ?? []
    t.regex(read('docs/differences/README.md'), new RegExp(`\\| ${mode} +\\| ${score} `))
  })
}

test.serial('the probe records nothing if its connection fails', async (t) => {
  if (!hasTools(t, 'python3', 'pkcs11-spy.so', 'libhsmlab_pkcs11.so')) return
  const instance = await startInstance(t)
  await instance.hsmlab('chaos', 'call', 'C_GenerateKey', '--error', 'CKR_DEVICE_ERROR')
  const { status, text, path } = await record(t, instance, toolOf(t, 'libhsmlab_pkcs11.so'), PIN)
  t.regex(text, /C_GenerateKey returned CKR_DEVICE_ERROR/)
  t.deepEqual([status, existsSync(path)], [2, false])
})

test.serial('the probe works with SoftHSM, and never repeats or guesses a login', async (t) => {
  if (!hasTools(t, 'python3', 'pkcs11-spy.so', 'softhsm2-util', 'libsofthsm2.so')) return
  const { file, folder } = await makeHome(t)
  const env = { SOFTHSM2_CONF: file('softhsm.conf') }
  await writeFile(env.SOFTHSM2_CONF, `directories.tokendir = ${folder}\n`)
  const addToken = (label: string) =>
    run(toolOf(t, 'softhsm2-util'), ['--init-token', '--free', '--label', label, '--pin', PIN, '--so-pin', '5678'], {
      env,
    })
  const probe = (pin: string) => record(t, { env, file }, toolOf(t, 'libsofthsm2.so'), pin)
  const assertStops = async (pin: string, loginCount: number, message: RegExp) => {
    const { status, logins, text } = await probe(pin)
    t.deepEqual([status, logins.length], [2, loginCount])
    t.regex(text, message)
  }
  await addToken('first')
  await assertStops('', 0, /Set PKCS11_PIN/)
  await assertStops('mistyped', 1, /CKR_PIN_INCORRECT/)
  await assertSafe(t, await probe(PIN))
  await addToken('second')
  await assertStops(PIN, 0, /Choose a slot/)
})

test.serial('a comparison counts neither a missing answer nor another mode as a match', async (t) => {
  if (!hasTools(t, 'python3')) return
  const { file } = await makeHome(t)
  await writeFile(file('actual'), '[about]\nmode = FIPS\n[FIPS]\na = CKR_OK\nb = not asked: no key\n')
  for (const [expected, status] of [
    ['[FIPS]\na = CKR_OK', 0],
    ['[FIPS]\na = refused', 1],
    ['[FIPS]\nb = refused', 1],
    ['[FIPS]\nc = CKR_OK', 1],
    ['[FIPS]\nb = not asked: no key', 2],
    ['[NON_FIPS]\na = CKR_OK', 2],
    ['no recording', 2],
  ] as const) {
    await writeFile(file('expected'), expected)
    t.like(await compare(t, file('expected'), file('actual')), { status }, expected)
  }
})
