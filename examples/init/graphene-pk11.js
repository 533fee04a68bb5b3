import * as graphene from 'graphene-pk11'

// Replace this function with your own code. On AWS, the library is /opt/cloudhsm/lib/libcloudhsm_pkcs11.so.
const ATTEMPTS = 3
export async function openSigner(library = '', pin = '') {
  const pkcs11 = graphene.Module.load(library)
  pkcs11.initialize()
  const session = pkcs11.getSlots(0).open(graphene.SessionFlag.SERIAL_SESSION | graphene.SessionFlag.RW_SESSION)
  session.login(pin)
  const { publicKey, privateKey } = session.generateKeyPair(
    graphene.KeyGenMechanism.EC,
    { paramsEC: graphene.NamedCurve.getByName('secp256r1').value },
    { sign: true },
  )
  const xy = Buffer.from(publicKey.getAttribute({ pointEC: null }).pointEC ?? []).subarray(-64)
  const publicJwk = { kty: 'EC', crv: 'P-256', x: xy.toString('base64url', 0, 32), y: xy.toString('base64url', 32) }

  async function sign(message = '') {
    for (let attempt = 1; ; attempt++) {
      try {
        return session.createSign('ECDSA_SHA256', privateKey).once(Buffer.from(message))
      } catch (error) {
        if (attempt === ATTEMPTS || !String(error).includes('CKR_DEVICE_ERROR')) throw error
        await new Promise((resolve) => setTimeout(resolve, 100 * attempt))
      }
    }
  }
  return { publicJwk, sign, close: () => pkcs11.finalize() }
}
