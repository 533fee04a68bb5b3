/** A client of the service. jose checks each result, so the tests do not depend on the service's own cryptography. */
import assert from 'node:assert/strict'
import { compactDecrypt, createRemoteJWKSet, jwtVerify } from 'jose'

/** The material of the key `records` in fixtures.yaml. */
export const WRAPPING_KEY = Buffer.from('dGhpcyBrZXkgaXMgb25seSBmb3IgdGhlIHRlc3RzISE=', 'base64')

export function createClient(port: number | string) {
  const origin = `http://127.0.0.1:${port}`
  const post = (path: string, body: string | Uint8Array<ArrayBuffer> = ''): Promise<Response> =>
    fetch(origin + path, { method: 'POST', body, headers: { authorization: 'Bearer only-for-tests' } })

  async function expectOk(path: string, body?: string): Promise<string> {
    const response = await post(path, body)
    const text = await response.text()
    assert.equal(response.status, 200, text)
    return text
  }

  return {
    origin,
    post,
    /** Returns the id of the key that has signed. */
    async checkToken(subject: string): Promise<string | undefined> {
      const { token } = JSON.parse(await expectOk(`/tokens/${subject}`)) as { token: string }
      const jwks = createRemoteJWKSet(new URL('/.well-known/jwks.json', origin))
      return (await jwtVerify(token, jwks, { issuer: 'https://issuer.example', subject })).protectedHeader.kid
    },
    /** Returns the ciphertext. */
    async checkRecord(id: string, text: string): Promise<string> {
      const jwe = await expectOk(`/records/${id}/encrypt`, text)
      assert.equal(Buffer.from((await compactDecrypt(jwe, WRAPPING_KEY)).plaintext).toString(), text)
      assert.equal(await expectOk(`/records/${id}/decrypt`, jwe), text)
      return jwe
    },
  }
}
