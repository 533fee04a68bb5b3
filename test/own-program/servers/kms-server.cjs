// Encrypts with KMS for each request, with the AWS SDK's own retries. The argument chooses what happens when those have failed.
const { createServer } = require('node:http')
const { KMS } = require('@aws-sdk/client-kms')

const kms = new KMS({ requestHandler: { requestTimeout: 5000, throwOnRequestTimeout: true } })
const encrypt = () => kms.encrypt({ KeyId: 'alias/hsmlab', Plaintext: Buffer.from('an order') })

const guarded = (options, fallback) => {
  const CircuitBreaker = require(process.env.OPOSSUM)
  const breaker = new CircuitBreaker(encrypt, { errorThresholdPercentage: 50, resetTimeout: 30_000, ...options })
  if (fallback !== undefined) breaker.fallback(fallback)
  return () => breaker.fire()
}

const work = {
  'sdk-only': () => encrypt,
  opossum: () => guarded({}),
  'opossum-sensitive': () => guarded({ errorThresholdPercentage: 0 }),
  'opossum-never-closes': () => guarded({ resetTimeout: 3_600_000 }),
  'opossum-fallback': () => guarded({}, () => 'an order'),
  'uncaught-in-request': () => () => new Promise((resolve) => void encrypt().then(resolve)),
  'uncaught-in-probe': () => () =>
    encrypt().catch((error) => {
      setTimeout(() => void encrypt(), 1000)
      throw error
    }),
  'uncaught-in-timer': () => {
    setInterval(() => void kms.generateRandom({ NumberOfBytes: 1 }), 1500)
    return encrypt
  },
}[process.argv[2]]()

createServer((_request, response) => {
  work().then(
    () => response.end(),
    () => response.writeHead(503).end(),
  )
}).listen(process.env.PORT, '127.0.0.1')
