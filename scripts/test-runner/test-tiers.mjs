// @ts-check
/**
 * What `npm test` and CI run. `npm run test:rest` runs all other `.test.ts` files.
 *
 * Processor time limits the tests, and most of it goes to starting processes. `npm test` must take only minutes, so it can miss a
 * failure. CI has 60 minutes on two cores, and its long parts are chosen by what they guard. The runner never retries, because
 * intermittent failures have been bugs, and compares no time with a limit. CI fixes `HSMLAB_SEED`, so that no change fails for an
 * unrelated reason.
 */

/** The long parts that CI runs: the README and the start pages, the shipped scenarios, one installation, and KMS key stores. */
export const LONG_IN_CI = ['start-pages', 'kits/vitest', 'compose-start', 'chaos/', 'install/release', 'kms/key-stores']

/** CI runs only these tests of the other parts that guard a promise. @type {Record<string, string[]>} */
export const CASES_IN_CI = {
  'own-program/same-findings': ['*replaces_key.py*slowed*', '*buggy.mjs under race*unrelated*', '*hides_error is*'],
  'own-program/same-incidents': ['*no_retry.py*slowed*', '*server_careless.py*unrelated*', '*signer in hsm-restarts*'],
  'own-program/servers': ['*tenacity and a supervisor', 'during-backup*opossum*', '*uncaught error in a timer'],
  'harm/commands': [
    'commands that*changed passwords',
    'tamper names*one HSM',
    'clock forward*key store',
    'reset spares*',
  ],
  'harm/scenarios': [
    '*scenario lost-storage*key store',
    '*thundering-herd*key store',
    '*random is*passwords',
    'Ctrl-C*',
  ],
  'audit/under-faults': ['kill-az changes*', 'clock-skew changes*', 'the audit of a killed instance*'],
}

/** These parts give clients the addresses of simulated HSMs, so they run in a network namespace without a route. */
export const OFFLINE = ['hints/hints', 'aws-api/backups']

/** This part keeps all cores busy on purpose, so other parts would exceed their time beside it. */
export const RUNS_ALONE = 'compose/busy-machine'

/** These scenarios expect real servers to recover within seconds, so they run together after the parts that compute. */
export const RUN_LAST = [
  'chaos/nats-restart',
  'chaos/nats-leader-loss',
  'chaos/random-nats',
  'chaos/rds-key-store-disconnected',
]

/** The files of test/ that `npm test` runs: the main job with real clients, and the checks of the repository. */
export const MAIN_END_TO_END = [
  'test/aws-api/aws-sdk.int.test.ts',
  'test/cloudhsm-cli/key-walk-through.int.test.ts',
  'test/costs/costs.int.test.ts',
  'test/faults/chaos.int.test.ts',
  'test/own-program/run.int.test.ts',
  'test/pkcs11/pkcs11-tool.int.test.ts',
  'test/extensions.test.ts',
  'test/leniencies.test.ts',
  'test/manual/appendix.test.ts',
  'test/manual/differences.test.ts',
  'test/pages.test.ts',
  'test/patterns.test.ts',
  'test/tidy.test.ts',
]

/** The package tests that `npm test` leaves out, besides the `.sim` files. */
export const SLOW_PACKAGE_TESTS = [
  'packages/platform/adapter-nats/test/cluster.int.test.ts',
  'packages/platform/adapter-nats/test/faults.int.test.ts',
  'packages/platform/adapter-nats/test/zoned-nats-bus.int.test.ts',
  'packages/platform/adapter-node/test/local/pid-file.int.test.ts',
  'packages/platform/adapter-node/test/openssl/differential.property.test.ts',
  'packages/platform/adapter-node/test/openssl/every-mechanism.property.test.ts',
  'packages/platform/adapter-node/test/openssl/okp-keys.int.test.ts',
  'packages/platform/adapter-node/test/openssl/wycheproof.test.ts',
  'packages/platform/adapter-node/test/x509/certificate-verifier.test.ts',
  'packages/platform/adapter-node/test/x509/listener-certificate.test.ts',
  'packages/platform/adapter-postgres/test/encryption.int.test.ts',
  'packages/platform/adapter-postgres/test/master-user.int.test.ts',
  'packages/aws/s3/test/odd-names.property.test.ts',
  'packages/lab/bench/test/load.int.test.ts',
  'packages/cli/test/hsmlab/detach.int.test.ts',
  'packages/cli/test/hsmlab/odd-characters.int.test.ts',
  'packages/cli/test/hsmlab/reset.int.test.ts',
  'packages/cli/test/hsmlab/simulate.test.ts',
  'packages/cli/test/hsmlab/whole.int.test.ts',
  'packages/cloudhsm-cli/test/cloudhsm/pseudo-terminal.int.test.ts',
  'packages/lab/console/test/playground/region.test.ts',
  'packages/hsm/crypto/test/noble-wycheproof.test.ts',
  'packages/pkcs11-module/test/memory.int.test.ts',
  'packages/pkcs11-module/test/module.int.test.ts',
  'packages/pkcs11-module/test/reasons.int.test.ts',
  'packages/hsm/pkcs11-server/test/attribute-tables.test.ts',
  'packages/hsm/pkcs11-server/test/reasons.test.ts',
  'packages/instance/test/link.int.test.ts',
  'packages/hsm/protocol/test/peer/anti-entropy.test.ts',
  'packages/lab/explore/test/planted-bugs.test.ts',
  'packages/lab/profile/test/habits.test.ts',
  'packages/lab/profile/test/profile.test.ts',
  'packages/lab/scenario/test/oracle/oracle.test.ts',
  'packages/lab/scenario/test/run/timeline.test.ts',
  'packages/lab/simulation/test/disk/crash.property.test.ts',
  'packages/lab/simulation/test/simulate.test.ts',
  'packages/testing/test/options.int.test.ts',
  'packages/testing/test/start-cluster.int.test.ts',
]
