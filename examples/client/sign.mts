// Signs until --seconds have passed, or until Ctrl-C. In a clone: npm run example. See docs/connect/README.md.
import { randomBytes, verify } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { connect, HsmError } from 'hsmlab/client'

const text = { type: 'string' } as const
const { seconds = '60', address, ca } = parseArgs({ options: { seconds: text, address: text, ca: text } }).values
if (!(Number(seconds) > 0)) throw new TypeError('--seconds takes a positive number.')

const ATTEMPTS = 5
let retried = 0

/** As on AWS, a call fails when its HSM is lost. The program must repeat it, and the client then uses another HSM. */
const retry = async <T,>(call: () => Promise<T>): Promise<T> => {
  for (let attempt = 1; ; attempt++) {
    try {
      const result = await call()
      if (attempt > 1) retried++
      return result
    } catch (error) {
      if (!(error instanceof HsmError && error.lost === 'call') || attempt === ATTEMPTS) throw error
      await sleep(25 * 2 ** attempt * (0.5 + Math.random()))
    }
  }
}

const hsm = await connect({ username: 'user1', password: 'password1', address, ca })
// A failed call may have created the key, so each attempt searches first.
const key = await retry(async () => {
  const [found] = await hsm.findKeys('example', { type: 'private' })
  return found ?? (await hsm.generateKeyPair('P-256', { label: 'example' })).privateKey
})
const publicKey = await retry(() => hsm.getPublicKey(key))

const start = Date.now()
let [signed, failed, pause, lastSuccess, end] = [0, 0, 0, start, start + Number(seconds) * 1000]
const rate = () => Math.round((signed * 1000) / (Date.now() - start))
const totals = () =>
  `${signed} signed and verified, ${rate()}/s, ${retried} retried, ${failed} failed, longest pause ${pause} ms`
setInterval(() => console.log(totals()), 1000).unref()
process.on('SIGINT', () => (end = 0))

while (Date.now() < end) {
  const message = randomBytes(32)
  const result = await retry(() => hsm.sign(key, 'ECDSA-SHA256', message)).catch((error: HsmError) => error)
  pause = Math.max(pause, Date.now() - lastSuccess)
  if (result instanceof Error || !verify('sha256', message, publicKey, result)) {
    console.error(`Failure ${++failed}: ${result instanceof Error ? result.message : 'The signature is wrong.'}`)
    await sleep(250)
  } else {
    signed++
    lastSuccess = Date.now()
  }
}
await hsm.close()
console.log(`Total: ${totals()}`)
process.exitCode = failed === 0 ? 0 : 1
