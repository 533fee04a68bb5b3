import { existsSync } from 'node:fs'

/** In an installed package: compiles the C libraries that did not come ready-made. A checkout has build.mjs, which npm runs next. */

if (!existsSync(new URL('build.mjs', import.meta.url))) {
  await import('../packages/pkcs11-module/build.mjs')
  await import('../packages/adapter-postgres/build.mjs')
}
