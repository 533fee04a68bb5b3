/** What `npm test` runs (docs/decisions/0034-tests-run-in-tiers.md). `npm run test:rest` runs all other files. */

/** The budget of `npm test` with the test tools installed. Each run reports its time against it. */
export const BUDGET_PROCESSOR_SECONDS = 300

/** The files of test/ that `npm test` runs: the main job with real clients, and the checks of the repository. */
export const MAIN_END_TO_END = [
  'test/aws-api/aws-sdk.int.test.ts',
  'test/cloudhsm-cli/key-walk-through.int.test.ts',
  'test/faults/chaos.int.test.ts',
  'test/own-program/run.int.test.ts',
  'test/pkcs11/pkcs11-tool.int.test.ts',
  'test/leniencies.test.ts',
  'test/pages.test.ts',
  'test/tidy.test.ts',
]

/** The package tests that `npm test` leaves out, besides the `.sim` files. */
export const SLOW_PACKAGE_TESTS = []
