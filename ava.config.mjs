/** scripts/test-runner/test.mjs and scripts/test-runner/test-long.mjs name the files to run, in the order in which they should start. */
export default {
  files: ['dist/tests/**/*.test.js'],
  sortTestFiles: (a, b) => process.argv.indexOf(a) - process.argv.indexOf(b),
  require: ['./scripts/test-runner/fail-on-bugs.mjs', './scripts/test-runner/seed-tests.mjs'],
  timeout: '5m',
  workerThreads: false,
  // More than there are cores, because tests also wait for timers and for the processes that they started.
  concurrency: 5,
}
