/** At each moment of a test file, changes the environment and calls each client. Each call adds a line to `outcomes`. */
const { appendFileSync } = require('node:fs')
const clients = require('./clients.cjs')

const saved = { ...process.env }
const remove = (pattern) => {
  for (const name of Object.keys(process.env)) if (pattern.test(name)) delete process.env[name]
}
const CHANGES = {
  untouched: () => undefined,
  replaced: () => (process.env = { ...saved }),
  assigned: () => Object.assign(process.env, saved),
  cleared: () => remove(/^(?!HOME$|AWS_EC2_METADATA_DISABLED$)/),
  'without endpoints': () => remove(/^AWS_ENDPOINT/),
}

/** After the end of a file, jest loads no module for an SDK, and a socket cannot be told from one of the next file. */
const AFTER_JEST = ['SDK 3, shared', 'https', 'fetch', 'http2', 'http2, kept']

const callAll = async (moment) => {
  CHANGES[saved.CHANGE]()
  const calls = Object.entries(clients).flatMap(([kind, ofKind]) =>
    Object.entries(ofKind).map(async ([client, call]) => {
      if (moment === 'late timer' && saved.JEST_WORKER_ID && !AFTER_JEST.includes(client)) return
      let error = ''
      try {
        await call()
      } catch (thrown) {
        error = (thrown.cause ?? thrown).message
      }
      appendFileSync('outcomes', `${JSON.stringify({ moment, kind, client, error })}\n`)
    }),
  )
  await Promise.all(calls)
}
const later = () => new Promise((resolve) => setTimeout(resolve, 500)).then(() => callAll('late timer'))

/** vitest ends its worker after the last hook, which is the one that was registered first. */
exports.above = (runner) => runner.vi && runner.afterAll(later)

exports.below = (runner) => {
  const atImport = callAll('import')
  const [before, after] = [runner.beforeAll ?? runner.before, runner.afterAll ?? runner.after]
  before(() => atImport.then(() => callAll('before all')))
  runner.describe('a block', () => {
    runner.beforeEach(() => callAll('before each'))
    runner.afterEach(() => callAll('after each'))
    runner.test('a test', () => callAll('test'))
  })
  after(() => callAll('after all').then(() => void (runner.vi ?? later())))
}
