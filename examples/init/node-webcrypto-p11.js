import { Crypto } from 'node-webcrypto-p11'

// Replace this function with your own code. On AWS, the library is /opt/cloudhsm/lib/libcloudhsm_pkcs11.so.
const ATTEMPTS = 3
export async function openSigner(library = '', pin = '') {
  const hsm = new Crypto({ library, pin, slot: 0, readWrite: true })
  // subtle.generateKey() asks for a public key that is not private, and then changes the keys' IDs. CloudHSM refuses both.
  const attributes = { token: true, id: Buffer.from('orders') }
  const paramsEC = Buffer.from('06082a8648ce3d030107', 'hex') // P-256
  hsm.session.generateKeyPair('EC_KEY_PAIR_GEN', { ...attributes, paramsEC }, { ...attributes, sign: true })
  const names = (await hsm.keyStorage.keys()).filter((name) => name.endsWith(attributes.id.toString('hex')))
  const findKey = (type = '') => hsm.keyStorage.getItem(names.find((name) => name.startsWith(type)) ?? '')
  const [publicKey, privateKey] = [await findKey('public'), await findKey('private')]
  const publicJwk = { ...(await hsm.subtle.exportKey('jwk', publicKey)) }
  const algorithm = { name: 'ECDSA', hash: 'SHA-256' }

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
