import * as E from 'fp-ts/lib/Either.js'
import { refuse, refuseBecause, type Table } from '@hsmlab/aws-front'
import { groupOf, listingOf, scopeOf } from '@hsmlab/aws-kit'
import type { Operations } from '@hsmlab/aws-kit/kms-model'
import { DAY_MICROS } from '@hsmlab/base'
import { checkPolicy } from '../access/check-policy.ts'
import { bypassValues } from '../access/key-values.ts'
import { change, decided, type Kms, settled } from '../kms.ts'
import { kmsPage } from '../page.ts'
import { invalid, invalidState } from '../refusals.ts'
import { onKey } from '../rows.ts'
import { type KmsKey } from '../state/state.ts'
import { createKeyRow } from './create-key.ts'
import { inState, isCreating, type KeyState, keyStateOf, LIVING } from './key-state.ts'
import { asCreating, metadataOf } from './metadata.ts'

const POLICY_NAME = 'default'
const PAGE = { usual: 100, most: 1000 }
const WINDOW_DAYS = { usual: 30, least: 7, most: 30 }
/** A key can be enabled or disabled while its store is disconnected. The new state is visible after the store reconnects. */
const SWITCHABLE: ReadonlyArray<KeyState> = ['Enabled', 'Disabled', 'Unavailable']

const policyNameFault = (name: string | undefined) =>
  name === undefined || name === POLICY_NAME
    ? undefined
    : refuseBecause(
        'ValidationException',
        'Invalid policy name',
        `The only policy of a key has the name ${POLICY_NAME}.`,
      )

const lastUseOf = ({ uses }: Kms, key: KmsKey) => uses.of(key.arn) ?? key.lastUse

/** Whole days since the last cryptographic operation, or since its creation if the key was never used. */
const idleDaysOf = (kms: Kms, key: KmsKey): number =>
  Math.max(0, Math.floor((kms.now() - (lastUseOf(kms, key)?.usedAt ?? key.createdAt)) / DAY_MICROS))

const switchKey = (kms: Kms, operation: 'EnableKey' | 'DisableKey') =>
  onKey(kms, operation, {
    circumstances: (_, { key }) =>
      operation === 'DisableKey' ? { conditions: { 'kms:TrailingDaysWithoutKeyUsage': idleDaysOf(kms, key) } } : {},
    run: ({ key: { arn, isEnabled, manager } }) =>
      change(kms, (state) => {
        const key = state.keys.get(arn)
        const usable = key && inState(state, key, SWITCHABLE)
        if (usable !== undefined && E.isLeft(usable)) return usable
        if (manager === 'AWS') return refuse('AccessDeniedException', `${arn} is managed by AWS.`)
        const isWanted = isEnabled === (operation === 'EnableKey')
        return decided(isWanted ? [] : [{ type: operation === 'EnableKey' ? 'KeyEnabled' : 'KeyDisabled', arn }], {})
      }),
  })

const deletionRows = (kms: Kms): Table<Operations> => ({
  ScheduleKeyDeletion: onKey(kms, 'ScheduleKeyDeletion', {
    circumstances: ({ PendingWindowInDays: days = WINDOW_DAYS.usual }, { key }) => ({
      conditions: {
        'kms:ScheduleKeyDeletionPendingWindowInDays': days,
        'kms:TrailingDaysWithoutKeyUsage': idleDaysOf(kms, key),
      },
    }),
    run: async ({ key: { arn, manager } }, { PendingWindowInDays: days = WINDOW_DAYS.usual }) => {
      if (days < WINDOW_DAYS.least || days > WINDOW_DAYS.most) {
        return invalid(`PendingWindowInDays must be between ${WINDOW_DAYS.least} and ${WINDOW_DAYS.most}`)
      }
      const done = await change(kms, (state) => {
        const key = state.keys.get(arn)
        const living = key && inState(state, key, LIVING)
        if (living !== undefined && E.isLeft(living)) return living
        if (manager === 'AWS') return refuse('AccessDeniedException', `${arn} is managed by AWS.`)
        return decided([{ type: 'KeyDeletionScheduled', arn, days }], {})
      })
      if (E.isLeft(done)) return done
      const state = kms.log.state()
      const key = state.keys.get(arn)
      return E.right({
        KeyId: arn,
        DeletionDate: key?.deletion?.at,
        KeyState: key && keyStateOf(state, key),
        PendingWindowInDays: days,
      })
    },
  }),
  CancelKeyDeletion: onKey(kms, 'CancelKeyDeletion', {
    run: ({ key: { arn } }) =>
      change(kms, (state) =>
        state.keys.get(arn)?.deletion === undefined
          ? invalidState(arn, 'not pending deletion')
          : decided([{ type: 'KeyDeletionCancelled', arn }], { KeyId: arn }),
      ),
  }),
})

const policyRows = (kms: Kms): Table<Operations> => ({
  GetKeyPolicy: onKey(kms, 'GetKeyPolicy', {
    run: ({ key }, { PolicyName: name }) =>
      policyNameFault(name) ?? settled(kms, E.right({ Policy: key.policy, PolicyName: POLICY_NAME })),
  }),
  PutKeyPolicy: onKey(kms, 'PutKeyPolicy', {
    circumstances: ({ BypassPolicyLockoutSafetyCheck: bypasses }) => ({ conditions: bypassValues(bypasses) }),
    run: ({ key }, { PolicyName: name, Policy: policy, BypassPolicyLockoutSafetyCheck: bypasses }, call) => {
      const { arn, manager } = key
      const fault = policyNameFault(name)
      if (fault !== undefined) return fault
      if (manager === 'AWS') return refuse('AccessDeniedException', `${arn} is managed by AWS.`)
      const checked = checkPolicy(kms, { ...key, policy }, call, bypasses)
      if (E.isLeft(checked)) return checked
      return change(kms, () => decided([{ type: 'KeyPolicyPut', arn, policy }], {}))
    },
  }),
  ListKeyPolicies: onKey(kms, 'ListKeyPolicies', {
    run: () => E.right({ PolicyNames: [POLICY_NAME], Truncated: false }),
  }),
})

export const keyRows = (kms: Kms): Table<Operations> => ({
  CreateKey: createKeyRow(kms),
  DescribeKey: onKey(kms, 'DescribeKey', {
    takesAlias: true,
    isShared: true,
    run: ({ key }) => {
      const metadata = metadataOf(kms.log.state(), key)
      return settled(kms, E.right({ KeyMetadata: isCreating(kms, key) ? asCreating(metadata) : metadata }))
    },
  }),
  ListKeys: {
    run: (input, { caller: { accountRegion } }) => {
      const { keys, indexes } = kms.log.state()
      const own = listingOf(groupOf(indexes.keysByScope, scopeOf(accountRegion)), (arn) => keys.get(arn))
      const page = kmsPage('keys', own, input, PAGE)
      if (E.isLeft(page)) return page
      const { items, ...more } = page.right
      return settled(kms, E.right({ Keys: items.map(({ keyId, arn }) => ({ KeyId: keyId, KeyArn: arn })), ...more }))
    },
  },
  UpdateKeyDescription: onKey(kms, 'UpdateKeyDescription', {
    run: ({ key }, { Description: description }) =>
      change(kms, (state) => {
        const living = inState(state, key, LIVING)
        return E.isLeft(living) ? living : decided([{ type: 'KeyDescribed', arn: key.arn, description }], {})
      }),
  }),
  EnableKey: switchKey(kms, 'EnableKey'),
  DisableKey: switchKey(kms, 'DisableKey'),
  GetKeyLastUsage: onKey(kms, 'GetKeyLastUsage', {
    run: ({ key }) => {
      const last = lastUseOf(kms, key)
      return E.right({
        KeyId: key.keyId,
        KeyCreationDate: key.createdAt,
        TrackingStartDate: key.createdAt,
        KeyLastUsage: last && {
          Operation: last.operation as 'Encrypt',
          Timestamp: last.usedAt,
          KmsRequestId: last.requestId,
        },
      })
    },
  }),
  ...deletionRows(kms),
  ...policyRows(kms),
})
