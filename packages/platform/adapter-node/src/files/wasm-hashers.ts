/** This file is imported lazily. A lazy import of the library itself would put all its algorithms into the bundle. */
export { createCRC64, createXXHash128, createXXHash3, createXXHash64 } from 'hash-wasm'
