import test from 'ava'
import { byPackageName, filesUnder, read } from '../support/repository.ts'
import { KEY_CASES } from './key-cases.ts'
import { SETUP_CASES } from './setup-cases.ts'

/** The sources of the HSMs and their clients. */
const SOURCE = /^(?:client[^/]*|cloudhsm-cli|crypto|domain|hsm-node|jce-provider|pkcs11[^/]*)\/(?:src|native|java)\//
const COMMENT = /^\s*(?:\/\*[^]*?\*\/|\/\/.*)/gm
/** "hsmlab" is also a noun, so it counts only after a colon, a parenthesis or "run", or before "up". */
const COMMAND =
  /\b(?:cloudhsm-cli(?: [a-z][\w-]*){1,2}|(?:configure-[\w-]+|pkcs11-tool|keytool) -[\w-]+|aws [a-z0-9]+ [a-z-]+|openssl [a-z]\w+|hsmlab up|(?<=: |\(|[Rr]un )hsmlab [a-z-]+)/g
/** These commands show information, and change nothing. */
const READ_ONLY = /^(?:hsmlab (?:status|logs|why)|cloudhsm-cli \w+ list)$/

/** Hints without a case, each with its reason. */
const EXEMPT: ReadonlyArray<string> = [
  // It reports a damaged log, and refuses no call. audit/key-uses.int.test.ts repairs that log.
  'client-proxy/src/key-uses/key-uses.ts: hsmlab repair',
  // They name the option --listen, and a test must not try these addresses outside a network namespace.
  // admission/simulated-address.int.test.ts follows the rest of the hint there.
  'cloudhsm-cli/src/cloudhsm/dial-proxy.ts: configure-cli -a',
  'cloudhsm-cli/src/cloudhsm/dial-proxy.ts: hsmlab up',
  'pkcs11-module/native/network.c: hsmlab up',
  // The same holds for the jar. jce/clusters.int.test.ts checks these refusals in a network namespace.
  'jce-provider/java/hsmlab/client/Addresses.java: configure-jce -a',
  'jce-provider/java/hsmlab/client/Addresses.java: hsmlab up',
  'jce-provider/java/hsmlab/client/ConfiguredPlace.java: configure-jce -a',
  // The tests of these faults, in test/faults, heal them.
  'client/src/key-sync-delay.ts: hsmlab chaos',
  'hsm-node/src/operations/operations.ts: hsmlab chaos',
  // A running program gets it. The case of a program without a client certificate runs the same command.
  'client/src/failure.ts: configure-pkcs11 --client-cert-hsm-tls-file',
  // It needs a server with another protocol.
  'pkcs11-module/native/call.c: hsmlab install-client',
  // It needs a key file whose modulus has another size than its key. The case for keys/hsm.c runs the same command.
  'pkcs11-module/native/engine/rsa.c: cloudhsm-cli key generate-file',
]

test('every command in a hint of the HSMs and their clients has a case in hints.long.ts', (t) => {
  const hinted = ['packages', 'services']
    .flatMap(filesUnder)
    .filter((path) => SOURCE.test(byPackageName(path)))
    .flatMap((path) =>
      (
        read(path)
          .replaceAll(COMMENT, '')
          .replaceAll(/awsCommand\(['`]/g, 'aws ')
          // That file serves two tools, and its cases use one of them.
          .replaceAll(/configure-\$\{tool\}/g, path.endsWith('dial-proxy.ts') ? 'configure-cli' : '$&')
          .match(COMMAND) ?? []
      )
        .filter((command) => !READ_ONLY.test(command))
        .map((command) => `${byPackageName(path)}: ${command}`),
    )
  const tested = [...KEY_CASES, ...SETUP_CASES].flatMap(({ source, command }) =>
    source === undefined ? [] : `${source}: ${command}`,
  )
  t.is(hinted.toSorted().join('\n'), [...tested, ...EXEMPT].toSorted().join('\n'))
})
