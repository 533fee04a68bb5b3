/** Signs in the way that its arguments name. Prints the result, and whether a timer of 500 ms has fired meanwhile. */
import { createPrivateKey, createPublicKey, createSign, sign } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { promisify } from 'node:util'
import { jwtVerify, SignJWT } from 'jose'

const [way, alg = 'ES256', name = 'jwt'] = process.argv.slice(2)
const [key, data] = [createPrivateKey(readFileSync(`${name}.key`)), Buffer.from('data')]
const ways = {
  jose: async () =>
    jwtVerify(
      await new SignJWT({}).setProtectedHeader({ alg }).sign(key),
      createPublicKey(readFileSync(`${name}.pub`)),
    ),
  callback: () => promisify(sign)('sha256', data, key),
  synchronous: async () => sign('sha256', data, key),
  stream: async () => createSign('sha256').update(data).sign(key),
}
let timer = 'waiting'
setTimeout(() => (timer = 'fired'), 500).unref()
const result = await ways[way]().then(
  () => 'signed',
  (error) => (error.cause ?? error).reason,
)
console.log(`${result}, timer ${timer}`)
