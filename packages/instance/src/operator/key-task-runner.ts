import { execFile } from 'node:child_process'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { findAbove, MEMORY_ENVIRONMENT } from '@hsmlab/adapter-node/local'
import { parseJson } from '@hsmlab/base'
import {
  type AsyncResult,
  clusterArguments,
  type ControlMethods,
  type KeyTask,
  keyTaskArguments,
  type KeyTaskResult,
  type LocalHandlers,
  pairLabels,
  type SigningKey,
} from '@hsmlab/operator-api'

const TIMEOUT_MILLIS = 60_000
const OUTPUT_BYTES_MAX = 16 << 20

/** A key as `cloudhsm-cli` prints it. */
const PrintedKey = t.type({
  'key-reference': t.string,
  'key-info': t.type({ 'key-owners': t.array(t.type({ username: t.string })) }),
  attributes: t.intersection([
    t.type({ label: t.string, class: t.string, sign: t.boolean, 'key-type': t.string }),
    t.partial({ curve: t.string, 'modulus-size-bits': t.number, 'mldsa-algorithm': t.string }),
  ]),
})
type PrintedKey = t.TypeOf<typeof PrintedKey>

const Generated = t.type({ private_key: PrintedKey })
const Listed = t.type({ matched_keys: t.array(PrintedKey), total_key_count: t.number })
const Signed = t.type({ signature: t.string })
const Response = t.type({ data: t.unknown })

/** By curve, or else by key type. FIPS mode refuses a hash that is weaker than the curve. */
const METHODS: Readonly<Record<string, SigningKey['methods']>> = {
  secp384r1: ['ecdsa-sha384'],
  secp521r1: ['ecdsa-sha512'],
  ed25519: ['ed25519', 'ed25519ph'],
  ec: ['ecdsa-sha256'],
  rsa: ['rsa-pkcs-sha256', 'rsa-pss-sha256'],
  'ml-dsa': ['ml-dsa'],
}

const signingKeysIn = (keys: ReadonlyArray<PrintedKey>): ReadonlyArray<SigningKey> =>
  keys
    .filter(({ attributes }) => attributes.class === 'private-key' && attributes.sign)
    .map(({ 'key-reference': reference, 'key-info': info, attributes }) => {
      const { label, curve, 'key-type': keyType, 'modulus-size-bits': bits } = attributes
      return {
        reference,
        label,
        owner: info['key-owners'][0]?.username ?? '',
        type: curve ?? attributes['mldsa-algorithm'] ?? `${keyType.toUpperCase()}-${bits}`,
        methods: METHODS[curve ?? ''] ?? METHODS[keyType] ?? [],
      }
    })

/** Runs `cloudhsm-cli`, and returns the `data` of its response. */
type Cli = <A>(args: ReadonlyArray<string>, codec: t.Type<A>) => AsyncResult<A>

const cliOf =
  (root: string, pin: string): Cli =>
  (args, codec) =>
    new Promise((resolve) => {
      const { HSMLAB_URL: _url, ...own } = process.env
      const env = {
        ...MEMORY_ENVIRONMENT,
        ...own,
        HSMLAB_DATA: root,
        CLOUDHSM_ROLE: 'crypto-user',
        CLOUDHSM_PIN: pin,
        NO_COLOR: '1',
      }
      execFile(
        process.execPath,
        [findAbove(import.meta.url, 'packages/cli/bin/cloudhsm-cli.mjs'), ...args],
        { env, timeout: TIMEOUT_MILLIS, maxBuffer: OUTPUT_BYTES_MAX, windowsHide: true },
        (error, stdout, stderr) => {
          const response = parseJson(stdout)
          const data = Response.is(response) ? response.data : undefined
          if (codec.is(data)) return resolve(E.right(data))
          const printed = [typeof data === 'string' ? data : '', stderr.trim().replace(/^hint: /, '')]
            .filter((text) => text !== '')
            .join(': ')
          const silence =
            error?.killed === true
              ? `cloudhsm-cli got no response within ${TIMEOUT_MILLIS / 1000} s. See: hsmlab status`
              : 'cloudhsm-cli gave no response. Run the command in a terminal.'
          resolve(E.left({ code: 'KeyTaskFailed', message: printed || silence }))
        },
      )
    })

/** The HSMs allow equal labels, but a program that finds its key by label then fails. */
const generate = async (
  cli: Cli,
  task: Extract<KeyTask, { task: 'generate' }>,
  allowsDuplicate: boolean,
): AsyncResult<KeyTaskResult> => {
  // The searches run one after the other, so that a wrong password counts as one failed login.
  for (const label of allowsDuplicate ? [] : pairLabels(task.label)) {
    const found = await cli(
      ['key', 'list', '--verbose', '--filter', `attr.label=${label}`, ...clusterArguments(task)],
      Listed,
    )
    if (E.isLeft(found)) return found
    const { matched_keys: keys } = found.right
    if (keys.length > 0) return E.right({ outcome: 'labelInUse', label, keys: signingKeysIn(keys) })
  }
  const pair = await cli(keyTaskArguments(task), Generated)
  return E.isLeft(pair) ? pair : E.right({ outcome: 'generated', keys: signingKeysIn([pair.right.private_key]) })
}

/** Runs `cloudhsm-cli` against the instance of a data folder, so that the task is logged like that of any other client. */
export const keyTaskRunner = (root: string): LocalHandlers<ControlMethods>['runKeyTask'] => {
  /** Keys are generated one at a time, so that a repeated request finds the key of the first. */
  let generating: Promise<unknown> = Promise.resolve()
  return async ({ pin, task, allowsDuplicate }) => {
    const cli = cliOf(root, pin)
    switch (task.task) {
      case 'generate': {
        const result = generating.then(() => generate(cli, task, allowsDuplicate))
        generating = Promise.allSettled([result])
        return result
      }
      case 'list': {
        const found = await cli(keyTaskArguments(task), Listed)
        if (E.isLeft(found)) return found
        const { matched_keys: keys, total_key_count: total } = found.right
        return E.right({ outcome: 'listed', keys: signingKeysIn(keys), total })
      }
      case 'sign': {
        const signed = await cli(keyTaskArguments(task), Signed)
        return E.isLeft(signed) ? signed : E.right({ outcome: 'signed', signature: signed.right.signature })
      }
    }
  }
}
