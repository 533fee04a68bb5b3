import pkcs11js from 'pkcs11js'

// Replace this function with your own code. On AWS, the library is /opt/cloudhsm/lib/libcloudhsm_pkcs11.so.
const ATTEMPTS = 3
export async function openSigner(library = '', pin = '') {
  const pkcs11 = new pkcs11js.PKCS11()
  pkcs11.load(library)
  pkcs11.C_Initialize({ flags: pkcs11js.CKF_OS_LOCKING_OK })
  const [slot = Buffer.alloc(0)] = pkcs11.C_GetSlotList(true)
  const session = pkcs11.C_OpenSession(slot, pkcs11js.CKF_SERIAL_SESSION | pkcs11js.CKF_RW_SESSION)
  pkcs11.C_Login(session, pkcs11js.CKU_USER, pin)
  const { publicKey, privateKey } = pkcs11.C_GenerateKeyPair(
    session,
    { mechanism: pkcs11js.CKM_EC_KEY_PAIR_GEN },
    [{ type: pkcs11js.CKA_EC_PARAMS, value: Buffer.from('06082a8648ce3d030107', 'hex') }], // P-256
    [{ type: pkcs11js.CKA_SIGN, value: true }],
  )
  const [point] = pkcs11.C_GetAttributeValue(session, publicKey, [{ type: pkcs11js.CKA_EC_POINT }])
  const xy = Buffer.from(point?.value ?? []).subarray(-64)
  const publicJwk = { kty: 'EC', crv: 'P-256', x: xy.toString('base64url', 0, 32), y: xy.toString('base64url', 32) }

  async function sign(message = '') {
    for (let attempt = 1; ; attempt++) {
      try {
        pkcs11.C_SignInit(session, { mechanism: pkcs11js.CKM_ECDSA_SHA256 }, privateKey)
        return await pkcs11.C_SignAsync(session, Buffer.from(message), Buffer.alloc(64))
      } catch (error) {
        if (attempt === ATTEMPTS || !String(error).includes('CKR_DEVICE_ERROR')) throw error
        await new Promise((resolve) => setTimeout(resolve, 100 * attempt))
      }
    }
  }
  return { publicJwk, sign, close: () => pkcs11.C_Finalize() }
}
