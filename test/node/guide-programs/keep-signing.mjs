/** Signs in the whole thread pool for each line of its input, and prints the distinct results. */
import { createPrivateKey, sign, verify } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
const [key, publicKey, data] = [createPrivateKey(readFileSync('jwt.key')), readFileSync('jwt.pub'), Buffer.from('data')]
const attempt = () =>
  promisify(sign)('sha256', data, key).then(
    (made) => (verify('sha256', data, publicKey, made) ? 'valid' : 'invalid'),
    () => 'error',
  )
for await (const _ of createInterface(process.stdin)) {
  console.log([...new Set(await Promise.all(Array.from({ length: 16 }, attempt)))].join())
}
