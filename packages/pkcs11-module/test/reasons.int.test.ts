import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { CKM, CKR } from '@hsmlab/pkcs11'
import { execute } from '@hsmlab/ports/programs'
import { type TokenServer, openTokenServer } from './support/house.ts'
import { compile, keySources, makeFolder, requireModule, sources } from './support/native.ts'
import { startProgram } from './support/script.ts'

const PIN = 'user1:password1'
const THREADS = 8

/** Runs native/reasons.c and returns its output lines. */
const failInThreads = async (tokenServer: TokenServer, rounds: number): Promise<ReadonlyArray<string>> => {
  const program = await compile('reasons', ...sources, ...keySources)
  const env = { ...process.env, ...tokenServer.env, CLOUDHSM_PIN: PIN }
  return (await execute(program, [String(rounds)], { env })).stdout.trim().split('\n')
}

const isOfInstance = (line: string): boolean => line.startsWith('0 ')

test('each engine or provider thread gets the complete reason for its own failed call', async (t) => {
  if (requireModule(t) === undefined) return
  const tokenServer = await openTokenServer(t)
  let code = 0x8000_0000
  tokenServer.refuseWith(() => ({ code: (code += 1), texts: ['', '', `0x${code.toString(16)}${'.'.repeat(800)}cure`] }))
  const lines = await failInThreads(tokenServer, 20)
  t.is(lines.length, THREADS * 20 * 2)
  for (const line of lines) {
    t.regex(line, isOfInstance(line) ? /value (0x\w+)\): \1\.{800}cure$/ : /^(0x\w+) .* has no private key \1\. /)
  }
})

test('a refusal without a reason never shows the reason of an earlier call', async (t) => {
  if (requireModule(t) === undefined) return
  const tokenServer = await openTokenServer(t)
  tokenServer.refuseWith(() => ({ code: CKR.CKR_FUNCTION_NOT_SUPPORTED, texts: ['', '', ''] }))
  const lines = (await failInThreads(tokenServer, 1)).filter(isOfInstance)
  t.is(lines.length, THREADS)
  for (const line of lines) t.regex(line, /\): hsmlab gave no reason/)
})

/** Creates settings with a log file, and a function that reads the log's lines without timestamps. */
const makeLog = (t: ExecutionContext): Readonly<{ settings: string; lines: () => ReadonlyArray<string> }> => {
  const folder = makeFolder(t)
  const [settings, file] = [join(folder, 'cloudhsm-pkcs11.cfg'), join(folder, 'log')]
  writeFileSync(settings, JSON.stringify({ logging: { log_type: 'file', log_file: file } }))
  return { settings, lines: () => readFileSync(file, 'utf8').match(/(?<= ERROR )C_.*/g) ?? [] }
}

test('calls that the module rejects are logged and reported to hsmlab, even before C_Initialize', async (t) => {
  const module = requireModule(t)
  if (module === undefined) return
  const tokenServer = await openTokenServer(t)
  const log = makeLog(t)
  const program = await startProgram(t, module, { ...tokenServer.env, CLOUDHSM_CONFIG_FILENAME: log.settings })
  t.is(await program.code('slots'), 'CKR_CRYPTOKI_NOT_INITIALIZED')
  await program.done('initialize')
  const session = await program.done('open', 1)
  t.is(await program.code('random', 7, 8), 'CKR_SESSION_HANDLE_INVALID')
  await program.done('begin', 'digest', session, CKM.CKM_SHA256, 0)
  t.is(await program.code('whole', 'digest', session, '00', 1), 'CKR_BUFFER_TOO_SMALL')
  t.is(await program.code('initialize'), 'CKR_CRYPTOKI_ALREADY_INITIALIZED')
  t.deepEqual(log.lines(), [
    'C_GetSlotList: CKR_CRYPTOKI_NOT_INITIALIZED: C_Initialize was not called, or has failed, or C_Finalize was called since',
    'C_GenerateRandom: CKR_SESSION_HANDLE_INVALID: This process has no session 7: it was closed, or never opened, or hsmlab was reset. A child process opens its own sessions',
  ])
  t.deepEqual(tokenServer.refusals, log.lines())
  await tokenServer.stop()
  t.is(await program.code('info', session), 'CKR_DEVICE_ERROR')
  t.regex(log.lines().at(-1) ?? '', /^C_GetSessionInfo: CKR_DEVICE_ERROR: .*connection to hsmlab/)
})
