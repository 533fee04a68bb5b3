import test from 'ava'
import { succeeds } from '../support/cluster.ts'
import { PIN, startInstance } from '../support/instance.ts'
import { systemPrograms } from '../support/pkcs11.ts'

test.serial(
  'the first signature of pkcs11-tool with a new key is refused during key-sync-delay, and why names the fault',
  async (t) => {
    const instance = await startInstance(t)
    const programs = systemPrograms(t, instance)
    if (programs === undefined) return
    await programs.asUser('--generate-random', '32', '--output-file', instance.file('digest'))
    await succeeds(t, instance, 'chaos', 'key-sync-delay', '--millis', '600000')
    await programs.asUser('--keypairgen', '--key-type', 'EC:prime256v1', '--id', '01', '--private', '--usage-sign')
    const files = ['--input-file', instance.file('digest'), '--output-file', instance.file('signature')]
    // pkcs11-tool repeats a failed C_Sign in parts, so only the refusal is certain.
    await programs.tool('--login', '--pin', PIN, '--sign', '--mechanism', 'ECDSA', '--id', '01', ...files)
    t.regex(
      (await instance.hsmlab('why')).text.replaceAll(/\s+/g, ' '),
      /has not reached hsm-\w+.*key-sync-delay.*with backoff/,
    )
    await succeeds(t, instance, 'chaos', 'heal')
    await programs.asUser('--sign', '--mechanism', 'ECDSA', '--id', '01', ...files)
  },
)
