/**
 * Compares the prediction of `hsmlab backup show` with the effect of `--replace`. Both become lists of sentences, which must be equal.
 * The effect is the difference between two observations by real clients, and uses nothing of hsmlab's own comparison.
 */
import assert from 'node:assert/strict'
import { type Owner, startInstance } from '../support/instance.ts'
import { clientsOf, jsonOf, type ListedKey, succeeded, takeBackup } from './clients.ts'
import {
  type Account,
  adminOf,
  drawActions,
  drawOpening,
  loginOf,
  perform,
  READY_MADE_PASSWORD,
  type World,
  worldOf,
} from './histories.ts'
import { type Observation, observe } from './observation.ts'

type Field = Readonly<{ name: string; from?: unknown; to?: unknown }>
type Change = Readonly<{ kind: string; id: string; change: string; fields: ReadonlyArray<Field> }>
type Prediction = Readonly<{
  changes: ReadonlyArray<Change>
  access: ReadonlyArray<Readonly<{ kind: string; user?: string; key?: string; name?: string }>>
}> &
  Readonly<Record<'kmsKeysStopping' | 'kmsKeysReturning', ReadonlyArray<Readonly<{ arn: string }>>>>

/** The numbers of random actions before and after the backup. */
type HistoryLengths = Readonly<Record<'before' | 'after', number>>

type Fields = Readonly<Record<string, unknown>>
type Accounts = World['accounts']

/** The fields that are compared for an item that is added or removed. */
const IDENTIFYING = ['role', 'label', 'class', 'owner']

const textOf = (value: unknown): string => JSON.stringify(Array.isArray(value) ? value.map(String).toSorted() : value)

const sentencesOf = ({ kind, id, change, fields }: Change): ReadonlyArray<string> => {
  if (change === 'changed')
    return fields.map(({ name, from, to }) =>
      name === 'password' ? `user password ${id}` : `${kind} ${name} ${id}: ${textOf(from)} to ${textOf(to)}`,
    )
  const values = IDENTIFYING.flatMap((name) => fields.filter((each) => each.name === name))
  return [`${kind} ${change} ${id}: ${values.map(({ from, to }) => textOf(from ?? to)).join(' ')}`]
}

/** Only KMS knows the password of its user, so its keys are observed through Decrypt. */
const isOfKms = ({ fields }: Change): boolean =>
  fields.some(({ name, from, to }) => name === 'owner' && (from ?? to) === 'kmsuser')

/** Clients cannot observe a deleted key or user, or the certificate behind an anchor's reference. `protections.int.test.ts` covers them. */
const needsLastState = (
  { kind, user, key, name }: Prediction['access'][number],
  changes: Prediction['changes'],
): boolean =>
  name === 'mtls-trust-anchor' ||
  (!['user', 'share'].includes(kind) && changes.some(({ change, id }) => change === 'added' && id === (key ?? user)))

const predicted = ({ changes, access, kmsKeysStopping, kmsKeysReturning }: Prediction): ReadonlyArray<string> => [
  ...changes.filter((each) => !isOfKms(each)).flatMap(sentencesOf),
  ...access
    .filter((each) => !needsLastState(each, changes))
    .map(({ kind, user, key, name }) => ['access', kind, name, user, key].filter(Boolean).join(' ')),
  ...kmsKeysStopping.map(({ arn }) => `kms stops ${arn}`),
  ...kmsKeysReturning.map(({ arn }) => `kms returns ${arn}`),
]

const keyFields = ({ attributes, 'key-info': info }: ListedKey): Fields => ({
  ...attributes,
  id: attributes['id'] === '0x' ? '' : attributes['id'],
  owner: info['key-owners'][0]?.username,
  'shared-users': info['shared-users'].map(({ username }) => username),
})

const itemsOf = ({ users, keys, trustAnchors }: Observation): ReadonlyMap<string, Fields> =>
  new Map<string, Fields>([
    ['cluster policies', { 'mtls-trust-anchors': trustAnchors.map((reference) => String(Number(reference))) }],
    ...[...users].map(([name, { role, locked }]) => [`user ${name}`, { role, locked: locked === 'true' }] as const),
    ...[...keys].map(([reference, key]) => [`key ${reference}`, keyFields(key)] as const),
  ])

const observedChanges = (before: Observation, after: Observation): ReadonlyArray<Change> => {
  const [old, current] = [itemsOf(before), itemsOf(after)]
  return [...new Set([...old.keys(), ...current.keys()])].map((identity) => {
    const [kind = '', id = ''] = identity.split(' ')
    const [from, to] = [old.get(identity), current.get(identity)]
    const fields = Object.keys({ ...from, ...to })
      .map((name) => ({ name, from: from?.[name], to: to?.[name] }))
      .filter((field) => textOf(field.from) !== textOf(field.to))
    return { kind, id, change: from === undefined ? 'added' : to === undefined ? 'removed' : 'changed', fields }
  })
}

const accessOf = ({ kind, id, change, fields }: Change): ReadonlyArray<string> => {
  if (change !== 'changed') return kind === 'user' && change === 'added' ? [`access user ${id}`] : []
  const becomes = (name: string, value: unknown): boolean =>
    fields.some((each) => each.name === name && each.to === value)
  return [
    ...(becomes('locked', false) ? [`access unlocked ${id}`] : []),
    ...(becomes('role', 'admin') ? [`access admin ${id}`] : []),
    ...(becomes('role', 'crypto-user') ? [`access crypto-user ${id}`] : []),
    ...(becomes('extractable', true) ? [`access extractable ${id}`] : []),
    ...fields
      .filter(({ name, to }) => kind === 'key' && name !== 'extractable' && to === (name !== 'wrap-with-trusted'))
      .map(({ name }) => `access attribute ${name} ${id}`),
  ]
}

const onlyIn = (these: Iterable<string>, those: Iterable<string>): ReadonlyArray<string> => {
  const excluded = new Set(those)
  return [...these].filter((each) => !excluded.has(each))
}

/** The sentences about the users whose password was set after the backup, to another text or to the same. */
const passwordSentences = (current: Accounts, saved: Accounts, isSameText: boolean): ReadonlyArray<string> =>
  [...saved].flatMap(([name, account]) => {
    const now = current.get(name) ?? account
    const fits = now !== account && (now.password === account.password) === isSameText
    return fits ? [`user password ${name}`, `access password ${name}`] : []
  })

/** A prediction must have the `required` sentences, and may have the `optional` ones. */
const observed = (before: Observation, after: Observation, current: Accounts, saved: Accounts) => {
  const changes = observedChanges(before, after)
  const shares = onlyIn(after.shares, before.shares)
  // A crypto user who returns is named as a whole, and not with each key.
  const sharesOfPresent = shares.filter((share) => current.get(share.split(' ')[0] ?? '')?.role === 'crypto-user')
  return {
    required: [
      ...changes.flatMap(sentencesOf),
      ...changes.flatMap(accessOf),
      ...passwordSentences(current, saved, false),
      ...sharesOfPresent.map((share) => `access share ${share}`),
      ...onlyIn(before.workingKmsKeys, after.workingKmsKeys).map((arn) => `kms stops ${arn}`),
      ...onlyIn(after.workingKmsKeys, before.workingKmsKeys).map((arn) => `kms returns ${arn}`),
    ],
    // The logs show when a password was set, but not whether its text has changed.
    optional: [...passwordSentences(current, saved, true), ...shares.map((share) => `access share ${share}`)],
  }
}

/**
 * Runs random actions before a backup and after it, and replaces the cluster. Returns the confirmed sentences, or throws
 * with the history if the prediction was wrong.
 */
export const checkPrediction = async (
  t: Owner,
  seed: string,
  lengths: HistoryLengths,
): Promise<ReadonlyArray<string>> => {
  const instance = await startInstance(t)
  const readyMade: ReadonlyArray<Account> = [
    { name: 'admin', role: 'admin', password: READY_MADE_PASSWORD },
    { name: 'user1', role: 'crypto-user', password: READY_MADE_PASSWORD },
  ]
  const accounts = new Map(readyMade.map((account) => [account.name, account]))
  let saved = accounts
  const clients = clientsOf(t, instance, () => ({
    CLOUDHSM_ROLE: 'admin',
    CLOUDHSM_PIN: loginOf(adminOf(saved)).pin,
    DESTINATION_CLOUDHSM_PIN: loginOf(adminOf(accounts)).pin,
  }))
  const world = worldOf(instance, clients, accounts, seed)
  const history: string[] = []
  try {
    history.push(
      ...(await perform(world, [...drawOpening(world), ...drawActions(world, lengths.before)])),
      'THE BACKUP',
    )
    const backupId = await takeBackup(clients)
    saved = new Map(accounts)
    history.push(...(await perform(world, drawActions(world, lengths.after))))

    const prediction = predicted(jsonOf<Prediction>(await clients.backup('show', backupId, '--json')))
    const before = await observe(world, saved)
    succeeded(await clients.backup('restore', backupId, '--replace', '--yes'))
    const after = await observe({ ...world, accounts: saved }, accounts)

    const { required, optional } = observed(before, after, accounts, saved)
    const errors = { missed: onlyIn(required, prediction), wrong: onlyIn(prediction, [...required, ...optional]) }
    assert.deepEqual(errors, { missed: [], wrong: [] })
    return required
  } catch (cause) {
    throw new Error(`${String(cause)}\nThe history of seed ${seed}:\n${history.join('\n')}`, { cause })
  }
}
