import { Crypto } from 'node-webcrypto-p11'

// Replace this function with your own code. On AWS, the library is /opt/cloudhsm/lib/libcloudhsm_pkcs11.so.
const ATTEMPTS = 3
export async function openSigner(library = '', pin = '') {
  const hsm = new Crypto({ library, pin, slot: 0, readWrite: true })
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
  const { publicKey, privateKey } = await hsm.subtle.generateKey(algorithm, false, ['sign', 'verify'])
  const publicJwk = { ...(await hsm.subtle.exportKey('jwk', publicKey)) }

  async function sign(message = '') {
    for (let attempt = 1; ; attempt++) {
      try {
        return Buffer.from(await hsm.subtle.sign(algorithm, privateKey, Buffer.from(message)))
      } catch (error) {
        if (attempt === ATTEMPTS || !String(error).includes('CKR_DEVICE_ERROR')) throw error
        await new Promise((resolve) => setTimeout(resolve, 100 * attempt))
      }
    }
  }
  return { publicJwk, sign, close: () => hsm.close() }
}
