import { once } from 'node:events'
import { createServer } from 'node:http'
import { Hsm, HsmError } from './hsm.ts'
import { log } from './log.ts'
import { decryptRecord, encryptRecord } from './records.ts'
import { serve } from './routes.ts'
import { MAINTENANCE_MILLIS, Tokens } from './tokens.ts'

const START_MILLIS = 5 * 60_000

function exit(error: string): never {
  log('stopped', { error })
  process.exit(1)
}

const setting = (name: string): string => process.env[name] || exit(`The variable ${name} is not set.`)

const hsm = new Hsm({
  library: process.env['PKCS11_LIBRARY'] ?? '/opt/cloudhsm/lib/libcloudhsm_pkcs11.so',
  pin: setting('CLOUDHSM_PIN'),
  onKeyUse: (use) => log('key-use', use),
})
const service = { hsm, tokens: new Tokens(hsm, setting('ISSUER')), apiToken: setting('API_TOKEN') }

// Each key is used before the first request, so that the service can go on with one HSM. The start waits out an outage.
for (const deadline = Date.now() + START_MILLIS; ;) {
  try {
    await service.tokens.load()
    await decryptRecord(hsm, 'self-test', await encryptRecord(hsm, 'self-test', Buffer.from('self-test')))
    break
  } catch (error) {
    const { message } = error as Error
    if (!(error instanceof HsmError && error.kind === 'unavailable') || Date.now() > deadline) exit(message)
    log('start-delayed', { error: message })
  }
}

const maintenance = setInterval(() => {
  service.tokens.maintain().catch((error: Error) => {
    // The password has changed, and only a new process gets the new one.
    if (error instanceof HsmError && error.kind === 'login-refused') exit(error.message)
    log('maintenance-failed', { error: error.message })
  })
}, MAINTENANCE_MILLIS)

const server = createServer((request, response) => void serve(service, request, response))
await once(server.listen(Number(process.env['PORT'] ?? 8080), process.env['HOST']), 'listening')
log('listening', { address: server.address() })

await Promise.race([once(process, 'SIGTERM'), once(process, 'SIGINT')])
clearInterval(maintenance)
await server[Symbol.asyncDispose]()
await hsm.close()
process.exit(0)
