/** The suite runs under `hsmlab run`, which starts a cluster with fixtures.yaml, and puts its own commands on the PATH. */
import { execFile } from 'node:child_process'
import type { TestContext } from 'node:test'
import { promisify } from 'node:util'
import { Hsm, type HsmOptions, type KeyUse } from '../src/hsm.ts'

export const PIN = 'service:testPassword1'

/** Injects a fault, such as `lose-login`, until the test ends. */
export async function inject(t: TestContext, fault: string): Promise<void> {
  t.after(heal)
  await promisify(execFile)('hsmlab', ['chaos', ...fault.split(' ')])
}

export async function heal(): Promise<void> {
  await promisify(execFile)('hsmlab', ['chaos', 'heal'])
}

export async function generateWithCli(pin: string, label: string, id?: string): Promise<void> {
  const attributes = id ? `--public-attributes id=${id} --private-attributes id=${id}` : '--private-attributes'
  const command = `key generate-asymmetric-pair ec --curve secp256r1 --public-label ${label} --private-label ${label}`
  const env = { ...process.env, CLOUDHSM_ROLE: 'crypto-user', CLOUDHSM_PIN: pin }
  await promisify(execFile)('cloudhsm-cli', `${command} ${attributes} sign=true`.split(' '), { env })
}

export function openHsm(t: TestContext, options: Partial<HsmOptions> = {}): { hsm: Hsm; uses: KeyUse[] } {
  const uses: KeyUse[] = []
  const library = process.env['HSMLAB_PKCS11_MODULE'] ?? 'run this with npm test'
  const hsm = new Hsm({ library, pin: PIN, onKeyUse: (use) => uses.push(use), ...options })
  t.after(() => hsm.close())
  return { hsm, uses }
}
