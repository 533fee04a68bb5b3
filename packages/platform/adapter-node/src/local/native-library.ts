import { findAboveIfAny } from './find-above.ts'

/**
 * Whether this process can load a library. A library built for another processor or a newer libc may exist but be unusable. Node loads the
 * library and unloads it again, because it is not a Node addon.
 */
export const loads = (path: string): boolean => {
  try {
    process.dlopen({ exports: {} }, path)
    return true
  } catch (error) {
    return error instanceof Error && error.message.startsWith('Module did not self-register')
  }
}

/** Returns the first of these libraries above `moduleUrl` that this process can load. */
export const firstThatLoads = (moduleUrl: string, files: ReadonlyArray<string>): string | undefined =>
  files.map((file) => findAboveIfAny(moduleUrl, file)).find((path) => path !== undefined && loads(path))
