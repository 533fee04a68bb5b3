import { buildLibraries, sourcesIn } from './c-library.mjs'

/** Builds the PKCS#11 module, and the libraries for OpenSSL that contain it. c-library.mjs has the options. */

const home = 'pkcs11-module'
const sources = (...folders) => ['', ...folders].flatMap((folder) => sourcesIn(`${home}/native/${folder}`))

/** The OpenSSL libraries do not export the PKCS#11 functions, and each has its own settings file and log. */
const forOpenssl = (name, component, folder) => ({
  home,
  name,
  files: { linux: sources('system/posix', 'keys', folder) },
  definitions: [`-DCOMPONENT="${component}"`, `-DLIBRARY="lib${name}"`, '-DPKCS11_VISIBILITY="hidden"'],
})

await buildLibraries([
  {
    home,
    name: 'hsmlab_pkcs11',
    files: { linux: sources('system/posix'), darwin: sources('system/posix'), win32: sources('system/windows') },
  },
  forOpenssl('cloudhsm_openssl_engine', 'dyn', 'engine'),
  forOpenssl('cloudhsm_openssl_provider', 'openssl-provider', 'provider'),
])
