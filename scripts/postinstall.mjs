import { existsSync } from 'node:fs'

/** In an installed package, compiles the C libraries that are not prebuilt. A checkout has build/build.mjs instead, which npm runs next. */

if (!existsSync(new URL('build/build.mjs', import.meta.url))) {
  await import('../packages/pkcs11-module/build.mjs')
  await import('../packages/platform/adapter-postgres/build.mjs')
}
