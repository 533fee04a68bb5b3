/** Tests against whole instances take longest. What starts last should be short, so that no core waits for one file. */
const isLong = (file) => /(^|\/)(test\/dist|pkcs11-module|simulation|adapter-node)\//.test(file)

/** The tests that every change must pass. */
export default {
  files: ['packages/*/dist/test/**/*.test.js', 'services/*/dist/test/**/*.test.js', 'test/dist/**/*.test.js'],
  sortTestFiles: (a, b) => Number(isLong(b)) - Number(isLong(a)) || (a < b ? -1 : 1),
  require: ['./scripts/fail-on-bugs.mjs'],
  timeout: '5m',
  workerThreads: false,
  // Tests mostly wait for processes that they started.
  concurrency: 4,
}
