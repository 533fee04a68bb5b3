import * as E from 'fp-ts/lib/Either.js'
import {
  type Ask,
  awsError,
  type Call,
  explained,
  type Outcome,
  type Refusal,
  refuse,
  serviceCaller,
  type Table,
  withRule,
} from '@hsmlab/aws-front'
import {
  type DecisionResult,
  decisions,
  exceedsTagLimit,
  type HasCallService,
  kmsClient,
  type ServiceLog,
  tagFaults,
} from '@hsmlab/aws-kit'
import { type Tag, TAGS_MAX } from '@hsmlab/domain/cluster'
import { parseArn } from '@hsmlab/policy'
import type { Strictness } from '@hsmlab/ports'
import {
  CLUSTER_PREFIX,
  type ClusterGroups,
  groupArnOf,
  type LogGroup,
  noSuchGroup,
  ownGroups,
  recordsIn,
} from './log-group.ts'
import type { Operations } from './model.ts'
import type { GroupEvent, GroupSettings, GroupsState, CreatedGroup } from './state.ts'

/** The dependencies of the operations that change log groups. */
export type Groups = HasCallService &
  Readonly<{
    log: ServiceLog<GroupsState, GroupEvent>
    clusterGroups: ClusterGroups
    /** Applies the metric filters to the audit records that they have not seen yet. */
    updateFilterCounts: () => Promise<void>
    strictness: Strictness
  }>

type EmptyOutcome = Promise<Outcome<Readonly<Record<string, unknown>>>>
type TagMap = Readonly<Record<string, string>>

/** "PutRetentionPolicy", Amazon CloudWatch Logs API Reference. */
const RETENTION_DAYS = [
  1, 3, 5, 7, 14, 30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922, 3288, 3653,
]
const USUAL = { groupClass: 'STANDARD', settings: { retentionDays: 0, keyArn: '', isProtected: false }, tags: [] }

const { change, decided, settled } = decisions<GroupsState, GroupEvent>()

export const invalid = (message: string): Refusal => refuse('InvalidParameterException', message)

/** The tag operations refuse a name, and the ARN with `:*` that DescribeLogGroups returns. */
const resourceArnRefusal = (text: string): Refusal | undefined =>
  parseArn(text) === undefined || text.endsWith(':*')
    ? E.left(
        explained(
          awsError('ValidationException', 'Invalid resourceArn'),
          'The tag operations need the ARN of a log group without :* at its end.',
          'Use the member logGroupArn of DescribeLogGroups.',
        ),
      )
    : undefined

const tagsIn = (tags: TagMap = {}): ReadonlyArray<Tag> => Object.entries(tags).map(([key, value]) => ({ key, value }))

const checkTags = (before: ReadonlyArray<Tag>, tags: ReadonlyArray<Tag>): Outcome<void> => {
  const { reserved } = tagFaults(tags)
  if (reserved) return invalid(`Tag keys must not begin with aws: ${reserved.key}`)
  return exceedsTagLimit(before, tags) ? invalid(`A log group has at most ${TAGS_MAX} tags.`) : E.right(undefined)
}

/** CloudWatch Logs uses the key as a service principal ("Encrypt log data in CloudWatch Logs using AWS KMS"). */
const checkKey = async ({ callService }: Groups, arn: string, keyArn: string, call: Call): Promise<Outcome<void>> => {
  const { accountRegion } = call.caller
  if (parseArn(keyArn)?.service !== 'kms') return invalid('kmsKeyId must be the ARN of a KMS key.')
  const principal = `logs.${accountRegion.region}.amazonaws.com`
  const caller = serviceCaller(principal, { accountRegion, sourceArn: arn })
  const input = { KeyId: keyArn, KeySpec: 'AES_256', EncryptionContext: { 'aws:logs:arn': arn } } as const
  const used = await kmsClient(callService)('GenerateDataKey', input, { caller, requestId: call.requestId })
  if (E.isRight(used)) return E.right(undefined)
  const { code, message } = used.left
  const why = `The specified KMS key does not exist or is not allowed to be used with Arn '${arn}'.`
  return code === 'AccessDeniedException'
    ? refuse(code, `${why} Its key policy must allow kms:GenerateDataKey to the service ${principal}.`)
    : invalid(`${why} ${message}`)
}

/** Queries the audit sink only if the name is that of a cluster's group. */
export const ofClusters = async (groups: Groups, identifier: string, { caller }: Call): ReturnType<ClusterGroups> =>
  identifier.includes(CLUSTER_PREFIX) ? groups.clusterGroups(caller.accountRegion) : E.right([])

const decideOn = async (
  groups: Groups,
  identifier: string,
  call: Call,
  decide: (group: LogGroup | undefined) => DecisionResult<GroupEvent, Readonly<Record<string, unknown>>>,
): EmptyOutcome => {
  const others = await ofClusters(groups, identifier, call)
  if (E.isLeft(others)) return others
  // The change may replace or delete a filter.
  if (others.right.length > 0) await groups.updateFilterCounts()
  return change(groups, (state) => decide(ownGroups(state, call.caller.accountRegion, others.right).find(identifier)))
}

type Changeable = Pick<CreatedGroup, 'arn' | 'settings' | 'tags' | 'filters'>

/** A cluster's group is first written to the event log when a user changes it. */
export const changeGroup = (
  groups: Groups,
  identifier: string,
  call: Call,
  decide: (group: Changeable, streams: LogGroup['streams']) => Outcome<GroupEvent>,
): EmptyOutcome =>
  decideOn(groups, identifier, call, (group) => {
    if (group === undefined) return noSuchGroup
    const { arn, name, made } = group
    const event = decide(made ?? { arn, ...USUAL }, group.streams)
    if (E.isLeft(event)) return event
    return decided(made ? [event.right] : [{ type: 'LogGroupCreated', arn, name, ...USUAL }, event.right], {})
  })

const createGroup = async (groups: Groups, input: Operations['CreateLogGroup']['input'], call: Call): EmptyOutcome => {
  const { logGroupName: name, kmsKeyId: keyArn = '', logGroupClass: groupClass = 'STANDARD' } = input
  const [arn, tags] = [groupArnOf(call.caller.accountRegion, name), tagsIn(input.tags)]
  const fit = name.startsWith('aws/') ? invalid("Log group names can't start with aws/") : checkTags([], tags)
  const checked = E.isLeft(fit) || keyArn === '' ? fit : await checkKey(groups, arn, keyArn, call)
  if (E.isLeft(checked)) return checked
  const settings = { retentionDays: 0, keyArn, isProtected: input.deletionProtectionEnabled === true }
  const exists = awsError('ResourceAlreadyExistsException', 'The specified log group already exists')
  // On AWS an HSM takes minutes to create, so a template that creates both gets the group first. In hsmlab the HSM may be first.
  return decideOn(groups, name, call, (group) =>
    group === undefined || (group.made === undefined && !groups.strictness.refuses('cluster-log-group'))
      ? decided([{ type: 'LogGroupCreated', arn, name, groupClass, settings, tags }], {})
      : E.left(
          group.made === undefined
            ? withRule('cluster-log-group', exists, "Create the group before the cluster's first HSM.")
            : exists,
        ),
  )
}

/** Creates, changes and deletes log groups. */
export const groupRows = (groups: Groups): Table<Operations> => {
  /** The tag operations use the group's ARN without `:*`, and all other operations with it. */
  const askAbout = (
    action: string,
    identifier: string,
    { caller }: Call,
    further: Pick<Ask, 'requestTags' | 'tagKeys'> = {},
  ): Ask => {
    const arn = groupArnOf(caller.accountRegion, identifier)
    const resourceTags = groups.log.state().groups.get(arn)?.tags ?? []
    return {
      action: `logs:${action}`,
      resource: action.endsWith('Resource') ? arn : `${arn}:log-stream:`,
      resourceTags,
      ...further,
    }
  }
  const set = (identifier: string, call: Call, changed: Partial<GroupSettings>): EmptyOutcome =>
    changeGroup(groups, identifier, call, ({ arn, settings }) =>
      E.right({ type: 'LogGroupChanged', arn, settings: { ...settings, ...changed } }),
    )
  const tag = (identifier: string, call: Call, added: TagMap): EmptyOutcome =>
    changeGroup(groups, identifier, call, ({ arn, tags }) =>
      E.map((): GroupEvent => ({ type: 'LogGroupTagged', arn, tags: tagsIn(added) }))(checkTags(tags, tagsIn(added))),
    )
  const untag = (identifier: string, call: Call, tagKeys: ReadonlyArray<string>): EmptyOutcome =>
    changeGroup(groups, identifier, call, ({ arn }) => E.right({ type: 'LogGroupUntagged', arn, tagKeys }))
  const listTags = async (identifier: string, call: Call): Promise<Outcome<Readonly<{ tags: TagMap }>>> => {
    const others = await ofClusters(groups, identifier, call)
    if (E.isLeft(others)) return others
    const group = ownGroups(groups.log.state(), call.caller.accountRegion, others.right).find(identifier)
    const tags = Object.fromEntries((group?.made?.tags ?? []).map(({ key, value }) => [key, value]))
    return settled(groups, group === undefined ? noSuchGroup : E.right({ tags }))
  }
  const byName =
    (action: string) =>
    ({ logGroupName = '' }: Readonly<{ logGroupName?: string | undefined }>, call: Call) => [
      askAbout(action, logGroupName, call),
    ]
  const noName = invalid('Specify logGroupName: hsmlab has no query results to encrypt.')

  return {
    CreateLogGroup: {
      asks: ({ logGroupName, tags }, call) => {
        const requestTags = tagsIn(tags)
        const ask = (action: string): Ask => askAbout(action, logGroupName, call, { requestTags })
        if (requestTags.length === 0) return [ask('CreateLogGroup')]
        // Either tag action is enough ("CreateLogGroup", API Reference).
        const legacy = ask('TagLogGroup')
        return [ask('CreateLogGroup'), call.caller.refusalOf(legacy) === undefined ? legacy : ask('TagResource')]
      },
      run: (input, call) => createGroup(groups, input, call),
    },
    DeleteLogGroup: {
      asks: byName('DeleteLogGroup'),
      run: ({ logGroupName }, call) =>
        decideOn(groups, logGroupName, call, (group) => {
          if (group === undefined) return noSuchGroup
          return group.made?.settings.isProtected === true
            ? refuse(
                'ValidationException',
                'The log group has deletion protection. Turn it off with PutLogGroupDeletionProtection.',
              )
            : decided([{ type: 'LogGroupDeleted', arn: group.arn, records: recordsIn(group) }], {})
        }),
    },
    PutLogGroupDeletionProtection: {
      asks: ({ logGroupIdentifier }, call) => [askAbout('PutLogGroupDeletionProtection', logGroupIdentifier, call)],
      run: (input, call) => set(input.logGroupIdentifier, call, { isProtected: input.deletionProtectionEnabled }),
    },
    PutRetentionPolicy: {
      asks: byName('PutRetentionPolicy'),
      run: ({ logGroupName, retentionInDays: retentionDays }, call) =>
        RETENTION_DAYS.includes(retentionDays)
          ? set(logGroupName, call, { retentionDays })
          : invalid(`Invalid retention value. Valid values are: [${RETENTION_DAYS.join(', ')}]`),
    },
    DeleteRetentionPolicy: {
      asks: byName('DeleteRetentionPolicy'),
      run: ({ logGroupName }, call) => set(logGroupName, call, { retentionDays: 0 }),
    },
    AssociateKmsKey: {
      asks: byName('AssociateKmsKey'),
      run: async ({ logGroupName: name, kmsKeyId: keyArn }, call) => {
        if (name === undefined) return noName
        const checked = await checkKey(groups, groupArnOf(call.caller.accountRegion, name), keyArn, call)
        return E.isLeft(checked) ? checked : set(name, call, { keyArn })
      },
    },
    DisassociateKmsKey: {
      asks: byName('DisassociateKmsKey'),
      run: ({ logGroupName: name }, call) => (name === undefined ? noName : set(name, call, { keyArn: '' })),
    },
    TagResource: {
      asks: ({ resourceArn, tags }, call) => [
        askAbout('TagResource', resourceArn, call, { requestTags: tagsIn(tags) }),
      ],
      run: ({ resourceArn, tags }, call) => resourceArnRefusal(resourceArn) ?? tag(resourceArn, call, tags),
    },
    UntagResource: {
      asks: ({ resourceArn, tagKeys }, call) => [askAbout('UntagResource', resourceArn, call, { tagKeys })],
      run: ({ resourceArn, tagKeys }, call) => resourceArnRefusal(resourceArn) ?? untag(resourceArn, call, tagKeys),
    },
    ListTagsForResource: {
      asks: ({ resourceArn }, call) => [askAbout('ListTagsForResource', resourceArn, call)],
      run: ({ resourceArn }, call) => resourceArnRefusal(resourceArn) ?? listTags(resourceArn, call),
    },
    TagLogGroup: {
      asks: ({ logGroupName, tags }, call) => [
        askAbout('TagLogGroup', logGroupName, call, { requestTags: tagsIn(tags) }),
      ],
      run: ({ logGroupName, tags }, call) => tag(logGroupName, call, tags),
    },
    UntagLogGroup: {
      asks: ({ logGroupName, tags: tagKeys }, call) => [askAbout('UntagLogGroup', logGroupName, call, { tagKeys })],
      run: ({ logGroupName, tags }, call) => untag(logGroupName, call, tags),
    },
    ListTagsLogGroup: {
      asks: byName('ListTagsLogGroup'),
      run: ({ logGroupName }, call) => listTags(logGroupName, call),
    },
  }
}
