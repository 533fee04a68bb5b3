import test from 'ava'
import { isReasonCode } from '@hsmlab/pkcs11'
import { filesUnder, read } from '../support/repository.ts'

/** Jars up to 0.5.0 know no reason codes, and look for these texts. Each row has the code, the text, and the files that write it. */
const MATCHED = [
  ['foreign-address', 'No HSM of this hsmlab has the address', 'services/client-proxy/src/named-cluster.ts'],
  ['key-unavailable', 'The key must be available on at least N HSMs', 'packages/client/src/failure.ts'],
  ['throttled', 'This operation is already in progress.', 'packages/client/src/failure.ts'],
  ['too-few-hsms', 'the key must be available on at least N HSMs', 'packages/client/src/failure.ts'],
  ['unknown-handle', 'C_FindObjects.', 'packages/pkcs11-server/src/refusals.ts'],
  [
    'wrong-half',
    'the other half of the pair',
    'packages/domain/src/key/flag-hints.ts',
    'packages/pkcs11-server/src/operations/begin.ts',
  ],
] as const

test('the refusals keep the texts that released jars match', (t) => {
  for (const [code, text, ...files] of MATCHED) {
    for (const file of files)
      t.true(
        read(file)
          .replaceAll(/\$\{\w+\}/g, 'N')
          .includes(text),
        `${code} in ${file}`,
      )
  }
})

test('the jar compares only reason codes that exist', (t) => {
  const compared = filesUnder('packages/jce-provider/java').flatMap(
    (path) => read(path).match(/(?<=hasReasonCode\(")[^"]+/g) ?? [],
  )
  t.deepEqual(compared.toSorted(), [...MATCHED.map(([code]) => code), 'injected'].toSorted())
  t.true(compared.every(isReasonCode))
})
