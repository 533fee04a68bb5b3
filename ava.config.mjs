/** scripts/test-runner/test.mjs starts ava once for each job, and names its file. */
export default {
  // A narrow pattern keeps ava from searching the repository at each start.
  files: ['dist/tests/*.test.js'],
  require: ['./scripts/test-runner/fail-on-bugs.mjs', './scripts/test-runner/seed-tests.mjs'],
  timeout: '5m',
  workerThreads: false,
  // The runner has its own --shard.
  utilizeParallelBuilds: false,
}
