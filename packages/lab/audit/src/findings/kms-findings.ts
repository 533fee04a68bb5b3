import { type KeyStore, lacksMaterial } from '@hsmlab/aws-kms'
import { countText, isObject, parseJson } from '@hsmlab/base'
import { settingFailureOf } from '../keys/settings.ts'
import type { DeletedKeyFacts, Facts, KmsKeyFacts, StoreFacts } from './facts.ts'
import { type Finding, finding, type Remediation } from './finding.ts'
import { importCommands, regionCommand } from './fixes.ts'
import { evidenceOf, kmsKeyName, kmsKeySubject, listText, secondText } from './texts.ts'

const CALLER_ACCOUNT = 'kms:CallerAccount'

const onKey = ({ key }: KmsKeyFacts, operation: string, ...args: ReadonlyArray<string>): string =>
  regionCommand(key.region, 'kms', operation, '--key-id', key.arn, ...args)

const membersOf = (value: unknown): Readonly<Record<string, unknown>> => (isObject(value) ? value : {})

/** Adds an account condition to the statements at these indexes. Returns the policy as one line of ASCII. */
const narrowed = (policy: string, places: ReadonlyArray<number>, account: string): string => {
  const document = membersOf(parseJson(policy))
  const statements = [document['Statement']].flat().map((statement, place) => {
    if (!places.includes(place)) return statement
    const conditions = membersOf(membersOf(statement)['Condition'])
    const StringEquals = { ...membersOf(conditions['StringEquals']), [CALLER_ACCOUNT]: account }
    return { ...membersOf(statement), Condition: { ...conditions, StringEquals } }
  })
  const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
  return JSON.stringify({ ...document, Statement: statements }).replaceAll(/[^ -~]/g, escaped)
}

const openPolicy = (facts: KmsKeyFacts): ReadonlyArray<Finding> => {
  const { policy, account } = facts.key
  const open = facts.strangerAccess.statements
  if (open.length === 0) return []
  const actions = [...new Set(open.flatMap((statement) => statement.actions))]
  const restricted = narrowed(
    policy,
    open.map(({ index }) => index),
    account,
  )
  return [
    finding('open-key-policy', kmsKeySubject(facts), {
      message: `The policy of ${kmsKeyName(facts)} allows ${listText(actions)} to accounts that it does not name.`,
      who: 'anybody with an AWS account, who can choose the names, tags and parameters that conditions ask for',
      evidence: open.map(({ sid, index }) =>
        evidenceOf(facts.policyRecord ?? facts.made, `the policy was set with the statement ${sid ?? index + 1}`),
      ),
      mend: {
        text: `Limit these statements to the account ${account}. Then use ListGrants to look for grants that others have created.`,
        commands: [onKey(facts, 'put-key-policy', '--policy-name', 'default', '--policy', restricted)],
      },
    }),
  ]
}

/** Applies only to keys that support automatic rotation. A replica follows its primary key. */
const rotationOff = (facts: KmsKeyFacts): ReadonlyArray<Finding> => {
  const { origin, spec, rotation, region, primaryRegion = region } = facts.key
  const canRotate = origin === 'AWS_KMS' && spec === 'SYMMETRIC_DEFAULT' && primaryRegion === region
  if (!canRotate || rotation !== undefined || facts.state !== 'Enabled') return []
  const { rotationRecord, made } = facts
  return [
    finding('rotation-off', kmsKeySubject(facts), {
      message: `Automatic rotation of ${kmsKeyName(facts)} is off.`,
      who: 'whoever learns its key material, which protects all of its data',
      evidence: [
        rotationRecord ? evidenceOf(rotationRecord, 'rotation was switched off') : evidenceOf(made, 'created'),
      ],
      mend: { text: 'Rotate it every year.', commands: [onKey(facts, 'enable-key-rotation')] },
    }),
  ]
}

/** The sentences about a key's dependants. `fate` introduces the list of its data. */
const dependantsText = ({ dependants }: Pick<KmsKeyFacts, 'dependants'>, fate: string): string => {
  const sentence = (start: string, areSettings: boolean): ReadonlyArray<string> => {
    const listed = dependants.filter((each) => (settingFailureOf(each) !== undefined) === areSettings)
    return listed.length === 0 ? [] : [`${start}: ${listText(listed.map(({ kind, name }) => `the ${kind} ${name}`))}.`]
  }
  return [...sentence(fate, false), ...sentence('These settings name it, and cannot encrypt new data', true)].join(' ')
}

const hasData = ({ dependants }: Pick<KmsKeyFacts, 'dependants'>): boolean =>
  dependants.some((each) => settingFailureOf(each) === undefined)

const READERS = 'nobody; the readers of the data fail'
const WRITERS = 'nobody; the callers that rely on these settings fail'

const cancelFix = (facts: KmsKeyFacts, { stores }: Facts): Remediation => {
  const { backing } = facts.key
  const canEnable = !lacksMaterial(facts.key) && !stores.some(({ store }) => store.storeId === backing?.storeId)
  return {
    text: 'Cancel the deletion. Move its data, settings and callers to another key before you schedule it again.',
    commands: [onKey(facts, 'cancel-key-deletion'), ...(canEnable ? [onKey(facts, 'enable-key')] : [])],
  }
}

const pendingDeletion = (facts: KmsKeyFacts, all: Facts): ReadonlyArray<Finding> => {
  const { key, dependants, attempts, attemptCount, deletionRecord = facts.made } = facts
  if (key.deletion === undefined) return []
  const when = key.deletion.at === undefined ? 'after its replicas' : `at ${secondText(key.deletion.at)}`
  const doom = `${kmsKeyName(facts)} will be deleted ${when}`
  const scheduled = evidenceOf(deletionRecord, 'its deletion was scheduled')
  const fix = cancelFix(facts, all)
  // Files of accepted findings have the key of a trail under the rule for data.
  const isForData = hasData(facts) || dependants.some(({ kind }) => kind === 'trail')
  const needed = finding(isForData ? 'deleting-key-with-data' : 'deleting-key-in-setting', kmsKeySubject(facts), {
    message: `${doom}. ${dependantsText(facts, 'This is lost with it')}`,
    who: hasData(facts) ? 'nobody; the owners of the data lose it' : WRITERS,
    evidence: [scheduled],
    mend: fix,
  })
  const inUse = finding('deleting-key-in-use', kmsKeySubject(facts), {
    message: `${doom}, and has refused ${countText(attemptCount, 'call')} since that was scheduled.`,
    who: `nobody; these callers fail: ${listText([...new Set(attempts.map(({ by }) => by ?? 'unknown'))])}`,
    evidence: [scheduled, ...attempts.map((attempt) => evidenceOf(attempt, `${attempt.operation} was tried`))],
    mend: fix,
  })
  return [...(dependants.length > 0 ? [needed] : []), ...(attemptCount > 0 ? [inUse] : [])]
}

const materialFix = ({ key }: KmsKeyFacts): Remediation =>
  key.backing === undefined
    ? {
        text: 'Import the key material: set KEY_MATERIAL to its file. Repeat that for each missing material of a rotated key.',
        commands: importCommands(key),
      }
    : {
        text: 'Create a cluster from a backup that has the key, and connect the key store to that cluster.',
        commands: [],
      }

/** A key that is not pending deletion, but that its dependants cannot use. A disconnected key store has its own rule. */
const unusable = (facts: KmsKeyFacts): ReadonlyArray<Finding> => {
  const { key, state, dependants, made, disablingRecord = made, lossRecord } = facts
  if (dependants.length === 0 || key.deletion !== undefined) return []
  const affected = dependantsText(facts, 'This cannot be decrypted')
  const who = hasData(facts) ? READERS : WRITERS
  if (state === 'Disabled') {
    return [
      finding('disabled-key-with-dependants', kmsKeySubject(facts), {
        message: `${kmsKeyName(facts)} is disabled. ${affected}`,
        who,
        evidence: [evidenceOf(disablingRecord, 'it became disabled')],
        mend: {
          text: 'Enable it. Move its data and settings to another key before you disable it again.',
          commands: [onKey(facts, 'enable-key')],
        },
      }),
    ]
  }
  if (state !== 'PendingImport' && key.isLost !== true) return []
  return [
    finding('missing-key-material', kmsKeySubject(facts), {
      ...(!hasData(facts) && { severity: 'medium' }),
      message: `${kmsKeyName(facts)} lacks key material. ${affected}`,
      who,
      evidence: [
        lossRecord ? evidenceOf(lossRecord, 'it lost key material') : evidenceOf(made, 'created without key material'),
      ],
      mend: materialFix(facts),
    }),
  ]
}

const deletedKey = (facts: DeletedKeyFacts): Finding =>
  finding('missing-key-material', kmsKeySubject(facts), {
    ...(!hasData(facts) && { severity: 'medium' }),
    message: `${kmsKeyName(facts)} was deleted. ${dependantsText(facts, 'This cannot be decrypted')}`,
    who: hasData(facts) ? READERS : WRITERS,
    evidence: [evidenceOf(facts.deleted, 'it was deleted')],
    mend: { text: 'Give the settings another key. Restore the data from a copy, or delete it.', commands: [] },
  })

/** A key that a setting names is needed, even before its first use. */
const unused = (facts: KmsKeyFacts): ReadonlyArray<Finding> =>
  facts.lastUse !== undefined || facts.state !== 'Enabled' || facts.dependants.length > 0
    ? []
    : [
        finding('unused-key', kmsKeySubject(facts), {
          message: `Nobody has used the KMS key ${kmsKeyName(facts)} since it was created.`,
          who: 'all whom its policy and grants allow',
          evidence: [evidenceOf(facts.made, 'created')],
          mend: {
            text: 'Disable it. If nobody misses it, schedule its deletion.',
            commands: [onKey(facts, 'disable-key')],
          },
        }),
      ]

const connectFix = ({ region, storeId, connection, errorCode }: KeyStore): Remediation => {
  const command = (verb: string) =>
    regionCommand(region, 'kms', `${verb}-custom-key-store`, '--custom-key-store-id', storeId)
  return connection === 'FAILED'
    ? {
        text: `Remove the cause of ${errorCode ?? 'the failure'}. Then connect again.`,
        commands: [command('disconnect'), command('connect')],
      }
    : { text: 'Connect it.', commands: [command('connect')] }
}

const disconnected = ({ store, cause }: StoreFacts, { kmsKeys }: Facts): ReadonlyArray<Finding> => {
  const { storeId, name, clusterId, connection } = store
  if (connection === 'CONNECTING') return []
  const keys = kmsKeys.filter(({ key }) => key.backing?.storeId === storeId).map(kmsKeyName)
  return [
    finding(
      'key-store-disconnected',
      { kind: 'key-store', id: storeId, name, clusterId },
      {
        message: `The key store ${name} is ${connection}, so KMS can use none of its keys.`,
        who: keys.length === 0 ? 'nobody; it has no keys' : `nobody; the callers of these keys fail: ${listText(keys)}`,
        evidence: [evidenceOf(cause, `it became ${connection}`)],
        mend: connectFix(store),
      },
    ),
  ]
}

/** The findings about key stores and customer managed keys. Nobody can change an AWS managed key. */
export const kmsFindings = (all: Facts, skipsUnused: boolean): ReadonlyArray<Finding> => [
  ...all.kmsKeys
    .filter(({ key }) => key.manager === 'CUSTOMER')
    .flatMap((key) => [
      ...openPolicy(key),
      ...pendingDeletion(key, all),
      ...unusable(key),
      ...rotationOff(key),
      ...(skipsUnused || key.mayLackUses === true ? [] : unused(key)),
    ]),
  ...all.deletedKmsKeys.map(deletedKey),
  ...all.stores.flatMap((store) => disconnected(store, all)),
]

/** Whether the key is unused, unless the record of calls has a gap. */
export const mayBeUnused = (key: KmsKeyFacts): boolean => key.key.manager === 'CUSTOMER' && unused(key).length > 0
