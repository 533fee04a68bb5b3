import { randomInt } from 'node:crypto'
import { copyFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import { type Programs, systemPrograms } from './pkcs11.ts'
import { type Home, makeHome, type Arguments } from './instance.ts'

/** A random loopback address, so that concurrent tests can each use port 2223. */
export const ownAddress = (): string => `127.${randomInt(1, 255)}.${randomInt(1, 255)}.${randomInt(1, 255)}`

type Remote = Programs & Readonly<{ home: Home }>

/** PKCS#11 programs in a folder that has only an address and the customer's CA, as on another host. */
export const programsWith = async (
  t: ExecutionContext,
  customerCa: string,
  address: string,
  ...options: Arguments
): Promise<Remote | undefined> => {
  const home = await makeHome(t)
  await copyFile(customerCa, home.file('customerCA.crt'))
  const args = ['-a', address, '--hsm-ca-cert', home.file('customerCA.crt'), ...options]
  const configured = await home.configure('configure-pkcs11', ...args)
  t.is(configured.status, 0, configured.text)
  const programs = systemPrograms(t, { ...home, env: process.env }, 'libhsmlab_pkcs11.so')
  return programs === undefined ? undefined : { ...programs, home }
}

/** Like `programsWith`, for the default cluster of an instance. */
export const remotePrograms = (
  t: ExecutionContext,
  { data }: Home,
  address: string,
  ...options: Arguments
): Promise<Remote | undefined> => programsWith(t, `${data}/customerCA.crt`, address, ...options)
