import * as t from 'io-ts'

const Text = t.refinement(t.string, (text) => text !== '' && text.length <= 4096 && !text.includes('\0'), 'Text')
const OptionalText = t.union([Text, t.undefined])

/** The arguments of `cloudhsm-cli crypto sign` for each method. */
const SIGNING_METHODS = {
  'ecdsa-sha256': 'ecdsa --hash-function sha256',
  'ecdsa-sha384': 'ecdsa --hash-function sha384',
  'ecdsa-sha512': 'ecdsa --hash-function sha512',
  'rsa-pkcs-sha256': 'rsa-pkcs --hash-function sha256',
  'rsa-pss-sha256': 'rsa-pkcs-pss --hash-function sha256 --mgf mgf1-sha256 --salt-length 32',
  ed25519: 'ed25519',
  ed25519ph: 'ed25519ph --data-type raw --hash-function sha512',
  'ml-dsa': 'ml-dsa --data-type raw --hash-function shake256',
} as const
const SigningMethod = t.keyof(SIGNING_METHODS)

/** A private key that can sign. `type` is its curve, or its algorithm and size. The first of its `methods` is the default. */
const SigningKey = t.strict({
  reference: t.string,
  label: t.string,
  owner: t.string,
  type: t.string,
  methods: t.readonlyArray(SigningMethod),
})
export type SigningKey = t.TypeOf<typeof SigningKey>

/** The user and key that the console remembers in the browser. */
export const SigningChoice = t.intersection([
  t.type({ username: t.string }),
  t.partial({ clusterId: OptionalText, key: t.union([SigningKey, t.undefined]), method: SigningMethod }),
])
export type SigningChoice = t.TypeOf<typeof SigningChoice>

/**
 * What the console lets a crypto user do with keys. Without `clusterId`, the tool uses its default cluster. `list` finds the keys that can
 * sign, or only those whose label or reference is `name`. `key` is a key reference, and `data` is in base64.
 */
export const KeyTask = t.union([
  t.strict({ task: t.literal('generate'), clusterId: OptionalText, label: Text }),
  t.strict({ task: t.literal('list'), clusterId: OptionalText, name: OptionalText }),
  t.strict({ task: t.literal('sign'), clusterId: OptionalText, key: Text, method: SigningMethod, data: Text }),
])
export type KeyTask = t.TypeOf<typeof KeyTask>

/** The parameters of the method `runKeyTask`. `pin` is `USER:PASSWORD`. `allowsDuplicate` lets `generate` repeat a label that is in use. */
export const KeyTaskParams = t.strict({ pin: Text, task: KeyTask, allowsDuplicate: t.boolean })

const keys = t.readonlyArray(SigningKey)

/** The `keys` of `labelInUse` are the existing keys with that label that can sign. `signature` is in base64. */
export const KeyTaskResult = t.union([
  t.strict({ outcome: t.literal('generated'), keys }),
  t.strict({ outcome: t.literal('labelInUse'), label: t.string, keys }),
  t.strict({ outcome: t.literal('listed'), keys, total: t.number }),
  t.strict({ outcome: t.literal('signed'), signature: t.string }),
])
export type KeyTaskResult = t.TypeOf<typeof KeyTaskResult>

const LISTED_KEYS_MAX = 200

/** The labels of the private and the public key of a generated pair. */
export const pairLabels = (label: string): readonly [string, string] => [label, `${label}.pub`]

const nameFilter = (name: string): string =>
  /^0x[\da-f]{16}$/i.test(name) ? `key-reference=${name}` : `attr.label=${name}`

const commandOf = (task: KeyTask): ReadonlyArray<string> => {
  switch (task.task) {
    case 'generate': {
      const [privateLabel, publicLabel] = pairLabels(task.label)
      return [
        ...'key generate-asymmetric-pair ec --curve secp256r1'.split(' '),
        `--private-label=${privateLabel}`,
        `--public-label=${publicLabel}`,
        ...'--private-attributes sign=true extractable=false --public-attributes verify=true'.split(' '),
      ]
    }
    case 'list':
      return [
        ...`key list --verbose --max-items ${LISTED_KEYS_MAX} --filter attr.class=private-key attr.sign=true`.split(
          ' ',
        ),
        ...(task.name === undefined ? [] : [nameFilter(task.name)]),
      ]
    case 'sign':
      return [
        ...`crypto sign ${SIGNING_METHODS[task.method]} --key-filter`.split(' '),
        `key-reference=${task.key}`,
        `--data=${task.data}`,
      ]
  }
}

/** The arguments of `cloudhsm-cli` that select a cluster. */
export const clusterArguments = ({ clusterId }: KeyTask): ReadonlyArray<string> =>
  clusterId === undefined ? [] : [`--cluster-id=${clusterId}`]

/** The arguments of `cloudhsm-cli` for a task. The operator runs them, and the console shows them. */
export const keyTaskArguments = (task: KeyTask): ReadonlyArray<string> => [
  ...commandOf(task),
  ...clusterArguments(task),
]
