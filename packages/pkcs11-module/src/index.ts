import { findAbove, firstThatLoads, system } from '@hsmlab/adapter-node/local'
import { p11KitModule } from './p11-kit-module.ts'

export { p11KitModule }

const DIST = 'packages/pkcs11-module/dist'
const { module: NAME, ending, cure } = system.libraries
const ENGINE = `libcloudhsm_openssl_engine${ending}`
const PROVIDER = `libcloudhsm_openssl_provider${ending}`

const compiled = (name: string): string => `${DIST}/${name}`
const readyMade = (name: string): string => `${DIST}/ready-made/${process.platform}-${process.arch}/${name}`

/** hsmlab's own module: compiled on this machine, else the one that was shipped; `undefined` where neither loads. */
export const pkcs11Module = (): string | undefined => firstThatLoads(import.meta.url, [compiled(NAME), readyMade(NAME)])

/** For a folder that may be copied to other machines. The library that was shipped loads with older systems too. */
const portable = (name: string): string | undefined =>
  firstThatLoads(import.meta.url, [readyMade(name), compiled(name)])

export const portableModule = (): string | undefined => portable(NAME)

/** The OpenSSL Dynamic Engine `cloudhsm`, for OpenSSL 1.1.1 and 3. */
export const opensslEngine = (): string | undefined => portable(ENGINE)

/** The OpenSSL Provider `cloudhsm`, for OpenSSL 3. */
export const opensslProvider = (): string | undefined => portable(PROVIDER)

/** The header with AWS's own constants, for programs in C. */
export const vendorHeader = (): string =>
  findAbove(import.meta.url, 'packages/pkcs11-module/native/include/pkcs11/cloudhsm_pkcs11_vendor_defs.h')

/** The module that PKCS#11 programs are to load: hsmlab's own, else p11-kit's; `undefined` where there is neither. */
export const moduleForPrograms = (): string | undefined => pkcs11Module() ?? p11KitModule()

/** What to do where there is no module. */
export const MODULE_HINT = `no PKCS#11 module loads here. ${cure}`
