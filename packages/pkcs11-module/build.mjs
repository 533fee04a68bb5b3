import { buildLibraries, sourcesIn } from './c-library.mjs'

/** Builds the PKCS#11 module, and the libraries for OpenSSL and Windows that contain it. c-library.mjs has the options. */

const home = 'pkcs11-module'
const sources = (...folders) => ['', ...folders].flatMap((folder) => sourcesIn(`${home}/native/${folder}`))

/** The other libraries do not export the PKCS#11 functions, and each has its own settings file and log. */
const asClient = (component, library) => [`-DCOMPONENT="${component}"`, `-DLIBRARY="${library}"`, '-DPKCS11_HIDDEN']

/** The libraries must work on a thread with 32 KiB of stack. Large buffers use native/heap.h. */
const warnings = ['-Wframe-larger-than=3072', '-Wvla', '-Walloca']

const forOpenssl = (name, component, folder) => ({
  home,
  name,
  warnings,
  files: { linux: sources('system/posix', 'keys', 'keys/posix', folder) },
  definitions: asClient(component, `lib${name}`),
})

await buildLibraries([
  {
    home,
    name: 'hsmlab_pkcs11',
    warnings,
    files: { linux: sources('system/posix'), darwin: sources('system/posix'), win32: sources('system/windows') },
  },
  forOpenssl('cloudhsm_openssl_engine', 'dyn', 'engine'),
  forOpenssl('cloudhsm_openssl_provider', 'openssl-provider', 'provider'),
  {
    home,
    name: 'cloudhsm_ksp',
    warnings,
    files: { win32: sources('system/windows', 'keys', 'ksp') },
    definitions: asClient('ksp', 'cloudhsm_ksp'),
  },
  { home, name: 'set_cloudhsm_credentials', files: { win32: sourcesIn(`${home}/native/ksp/tool`) }, isProgram: true },
])
