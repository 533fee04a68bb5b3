import * as t from 'io-ts'

const Text = t.refinement(t.string, (text) => text !== '' && text.length <= 4096 && !text.includes('\0'), 'Text')

/** What the console lets a crypto user do with a key. `key` is a key reference, and `data` is in base64. */
export const KeyTask = t.union([
  t.strict({ task: t.literal('generate'), clusterId: Text, label: Text }),
  t.strict({ task: t.literal('sign'), clusterId: Text, key: Text, data: Text }),
])
export type KeyTask = t.TypeOf<typeof KeyTask>

/** The parameters of the method `runKeyTask`. `pin` is `USER:PASSWORD`. */
export const KeyTaskParams = t.strict({ pin: Text, task: KeyTask })

/** The arguments of `cloudhsm-cli` for a task. The operator runs them, and the console shows them. */
export const keyTaskArguments = (task: KeyTask): ReadonlyArray<string> => [
  ...(task.task === 'generate'
    ? [
        ...'key generate-asymmetric-pair ec --curve secp256r1'.split(' '),
        `--private-label=${task.label}`,
        `--public-label=${task.label}.pub`,
        ...'--private-attributes sign=true extractable=false --public-attributes verify=true'.split(' '),
      ]
    : [
        ...'crypto sign ecdsa --hash-function sha256 --key-filter'.split(' '),
        `key-reference=${task.key}`,
        `--data=${task.data}`,
      ]),
  `--cluster-id=${task.clusterId}`,
]
