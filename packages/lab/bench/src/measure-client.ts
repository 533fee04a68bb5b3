import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { findAbove } from '@hsmlab/adapter-node/local'
import { READY_MADE } from '@hsmlab/instance/facts'
import { type ClientFigures, median } from './figures.ts'
import type { Load, LoadGenerator, Target } from './load.ts'
import { BenchFailure, runTool, startLineProgram } from './run-tool.ts'
import { nodeMillis } from './time-commands.ts'
import { NEW_INSTANCE_CALLS, warmUp } from './warm-up.ts'

/** The URL of the file that the package exports as `hsmlab/client`. */
export const findClientUrl = (): string =>
  pathToFileURL(findAbove(import.meta.url, 'packages/node-client/dist/bundle/client.js')).href

const CONCURRENT_CALLS = 8
const IMPORTS = 9

/**
 * Each input line is a duration in milliseconds. The program signs for that time and prints its rate and the number of
 * signatures that it has repeated. A call that fails for good ends it.
 */
const SIGNER = `
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
const { connect } = await import(process.argv[2])
const hsm = await connect(JSON.parse(process.argv[3]))
let retried = 0
const retry = async (call) => {
  for (let attempt = 1; ; attempt += 1) {
    try {
      const result = await call()
      if (attempt > 1) retried += 1
      return result
    } catch (error) {
      if (error.code !== 'CKR_DEVICE_ERROR' || attempt === 6) throw error
      await sleep(5 * 2 ** attempt * (0.5 + Math.random()))
    }
  }
}
const key = await retry(async () => {
  const [found] = await hsm.findKeys('client-bench', { type: 'private' })
  return found ?? (await hsm.generateKeyPair('P-256', { label: 'client-bench' })).privateKey
})
const sign = () => hsm.sign(key, 'ECDSA-SHA256', message)
const message = Buffer.alloc(32)
for await (const millis of createInterface(process.stdin)) {
  const begun = performance.now()
  let done = 0
  retried = 0
  const loop = async () => {
    for (; performance.now() - begun < Number(millis); done += 1) await retry(sign)
  }
  await Promise.all(Array.from({ length: ${CONCURRENT_CALLS} }, loop))
  console.log(JSON.stringify({ perSecond: (1000 * done) / (performance.now() - begun), retried, failed: 0 }))
}
await hsm.close()`

const IMPORTER = `
const begun = performance.now()
await import(process.argv[2])
console.log(String(performance.now() - begun))`

/** Writes a program, and returns the arguments with which Node runs it on the client. */
const writeProgram = async (file: string, source: string): Promise<ReadonlyArray<string>> => {
  await writeFile(file, source)
  return [file, findClientUrl()]
}

type Signatures = Pick<Load, 'perSecond' | 'retried' | 'failed'>

/** One process signs in all rounds, because a new one would lose its optimized code. */
const startSigner = async (folder: string, socket: string) => {
  const { username, password } = READY_MADE.cryptoUser
  const program = await writeProgram(join(folder, 'signer.mjs'), SIGNER)
  const args = [...program, JSON.stringify({ socket, username, password })]
  const { ask, stop } = startLineProgram('the program with hsmlab/client', process.execPath, args)
  return { run: async (millis: number) => JSON.parse(await ask(String(millis))) as Signatures, stop }
}

const measureImport = async (folder: string): Promise<Pick<ClientFigures, 'importMillis' | 'emptyNodeMillis'>> => {
  const program = await writeProgram(join(folder, 'importer.mjs'), IMPORTER)
  const [importMillis, emptyNodeMillis]: [number[], number[]] = [[], []]
  for (let run = 0; run < IMPORTS; run += 1) {
    importMillis.push(Number(await runTool(process.execPath, program, { NODE_EXTRA_CA_CERTS: undefined })))
    emptyNodeMillis.push(await nodeMillis('-e', '0'))
  }
  return { importMillis, emptyNodeMillis }
}

/** Signs with `hsmlab/client` and with the module of `target` in turn, and times the client's import. */
export const measureClient = async (
  load: LoadGenerator,
  target: Target & Readonly<{ socket: string }>,
  folder: string,
  { rounds, millis }: Readonly<{ rounds: number; millis: number }>,
): Promise<ClientFigures> => {
  await load.makeKeys(target)
  let retried = 0
  const countRate = (signatures: Signatures): number => {
    if (signatures.failed > 0) throw new BenchFailure(`${signatures.failed} signatures of the PKCS#11 module failed`)
    retried += signatures.retried
    return signatures.perSecond
  }
  const moduleRateOf = (length: number) =>
    load.run(target, 'ecdsa', 'threads', CONCURRENT_CALLS, length).then(countRate)
  const measured: Array<Readonly<{ client: number; module: number }>> = []
  const signer = await startSigner(folder, target.socket)
  const clientRateOf = (length: number) => signer.run(length).then(countRate)
  try {
    for (const rateOf of [clientRateOf, moduleRateOf]) await warmUp(rateOf, NEW_INSTANCE_CALLS)
    for (let round = 0; round < rounds; round += 1) {
      measured.push({ client: await clientRateOf(millis), module: await moduleRateOf(millis) })
    }
  } finally {
    await signer.stop()
  }
  return {
    perSecond: median(measured.map(({ client }) => client)),
    ownModulePerSecond: median(measured.map(({ module }) => module)),
    ratio: median(measured.map(({ client, module }) => client / module)),
    retried,
    ...(await measureImport(folder)),
  }
}
