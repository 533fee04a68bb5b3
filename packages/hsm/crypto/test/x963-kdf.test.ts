import { sha256 } from '@noble/hashes/sha2.js'
import test from 'ava'
import { x963Kdf } from '../src/x963-kdf.ts'

/** NIST CAVP, ANS X9.63-2001 KDF, [SHA-256]: without shared info, and with 128 bits of it. */
const VECTORS = [
  {
    secret: '96c05619d56c328ab95fe84b18264b08725b85e33fd34f08',
    sharedInfo: '',
    key: '443024c3dae66b95e6f5670601558f71',
  },
  {
    secret: '22518b10e70f2a3f243810ae3254139efbee04aa57c7af7d',
    sharedInfo: '75eef81aa3041e33b80971203d2c0c52',
    key: 'c498af77161cc59f2962b9a713e2b215152d139766ce34a776df11866a69bf2e52a13d9c7c6fc878c50c5ea0bc7b00e0da2447cfd874f6cf92f30d0097111485500c90c3af8b487872d04685d14c8d1dc8d7fa08beb0ce0ababc11f0bd496269142d43525a78e5bc79a17f59676a5706dc54d54d4d1f0bd7e386128ec26afc21',
  },
]

test('the ANSI X9.63 KDF matches the NIST vectors', (t) => {
  const hasher = { bytes: 32, hash: (message: Uint8Array) => sha256(message) }
  for (const { secret, sharedInfo, key } of VECTORS) {
    t.is(x963Kdf(hasher, Uint8Array.fromHex(secret), Uint8Array.fromHex(sharedInfo), key.length / 2).toHex(), key)
  }
})
