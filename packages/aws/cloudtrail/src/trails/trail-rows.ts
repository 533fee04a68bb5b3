import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type Call, type Caller, type Outcome, refuse, type Table, writeTimestamp } from '@hsmlab/aws-front'
import { creationAsks, fromAwsTags } from '@hsmlab/aws-kit'
import { parseJson } from '@hsmlab/base'
import { change, type CloudTrail, decided } from '../cloudtrail.ts'
import type {
  AdvancedEventSelector,
  EventSelector,
  GetTrailStatusResponse,
  Operations,
  Trail as TrailShape,
} from '../model.ts'
import { logGroupOf } from './check-log-group.ts'
import { selectorsOf, withDefaults } from './check-selectors.ts'
import { settingsOf, tryBucket } from './check-settings.ts'
import { checkTags } from './check-tags.ts'
import type { TrailEvent, TrailSettings } from './events.ts'
import { checkName, findOwnTrail, findTrail, trailArn } from './find-trail.ts'
import type { Delivery, Trail, TrailState } from './state.ts'

/** Trails per Region ("Quotas in AWS CloudTrail"). */
const TRAILS_MAX = 5

const NEW: TrailSettings = {
  bucket: '',
  prefix: '',
  kmsKeyArn: '',
  isMultiRegion: false,
  includesGlobalEvents: true,
  isValidated: false,
}

const described = ({ arn, name, settings, logGroup }: Pick<Trail, 'arn' | 'name' | 'settings' | 'logGroup'>) => ({
  Name: name,
  S3BucketName: settings.bucket,
  ...(settings.prefix === '' ? {} : { S3KeyPrefix: settings.prefix }),
  IncludeGlobalServiceEvents: settings.includesGlobalEvents,
  IsMultiRegionTrail: settings.isMultiRegion,
  TrailARN: arn,
  LogFileValidationEnabled: settings.isValidated,
  ...(settings.kmsKeyArn === '' ? {} : { KmsKeyId: settings.kmsKeyArn }),
  ...(logGroup?.groupArn
    ? { CloudWatchLogsLogGroupArn: logGroup.groupArn, CloudWatchLogsRoleArn: logGroup.roleArn }
    : {}),
  IsOrganizationTrail: false,
})

const naming = (arn: string, logGroup: Trail['logGroup']) =>
  logGroup === undefined ? [] : [{ type: 'TrailLogGroupSet', arn, ...logGroup } as const]

const whole = (trail: Trail): TrailShape => ({
  ...described(trail),
  HomeRegion: trail.region,
  HasCustomEventSelectors: trail.selectors !== undefined,
  HasInsightSelectors: false,
})

/** The account's trails in this Region, and with `withShadows` also its multi-Region trails. */
const trailsHere = ({ trails }: TrailState, { accountRegion }: Caller, withShadows = true): ReadonlyArray<Trail> =>
  [...trails.values()].filter(
    ({ account, region, settings }) =>
      account === accountRegion.account && (region === accountRegion.region || (withShadows && settings.isMultiRegion)),
  )

/** "Actions, resources, and condition keys for AWS CloudTrail". */
export const onTrail = (
  { log }: Pick<CloudTrail, 'log'>,
  operation: string,
  name: string,
  { caller }: Pick<Call, 'caller'>,
  tagging: Pick<Ask, 'requestTags' | 'tagKeys'> = {},
): ReadonlyArray<Ask> => {
  const resource = trailArn(caller, name)
  const resourceTags = log.state().trails.get(resource)?.tags ?? []
  return [{ action: `cloudtrail:${operation}`, resource, resourceTags, ...tagging }]
}

const secondsText = (at: number | undefined): string =>
  at === undefined ? '' : String(writeTimestamp(Math.floor(at / 1_000_000) * 1_000_000, 'iso8601'))

const attempt = ({ attemptedAt, error }: Partial<Delivery> = {}) => ({
  LatestDeliveryAttemptTime: secondsText(attemptedAt),
  LatestDeliveryAttemptSucceeded: error === undefined ? secondsText(attemptedAt) : '',
})

const statusOf = ({ isLogging, startedAt, stoppedAt, logs, digests, logGroup }: Trail): GetTrailStatusResponse => ({
  IsLogging: isLogging,
  LatestCloudWatchLogsDeliveryError: logGroup?.groupArn ? 'hsmlab delivers trails to S3 only.' : undefined,
  LatestDeliveryError: logs?.error,
  LatestDeliveryTime: logs?.succeededAt,
  LatestDigestDeliveryError: digests?.error,
  LatestDigestDeliveryTime: digests?.succeededAt,
  StartLoggingTime: startedAt,
  StopLoggingTime: stoppedAt,
  ...attempt(logs),
  LatestNotificationAttemptTime: '',
  LatestNotificationAttemptSucceeded: '',
  TimeLoggingStarted: secondsText(startedAt),
  TimeLoggingStopped: secondsText(stoppedAt),
})

export const trailRows = (cloudtrail: CloudTrail): Table<Operations> => {
  const state = (): TrailState => cloudtrail.log.state()
  /** Changes a trail of this Region. */
  const changeOwn = <Reply>(
    { caller }: Call,
    name: string,
    decide: (trail: Trail) => Readonly<{ events: ReadonlyArray<TrailEvent>; reply: Reply }>,
  ): Promise<Outcome<Reply>> =>
    change(cloudtrail, (now) => {
      const found = findOwnTrail(now, caller, name)
      if (E.isLeft(found)) return found
      const { events, reply } = decide(found.right)
      return decided(events, reply)
    })

  return {
    CreateTrail: {
      asks: ({ Name, TagsList }, call) =>
        onTrail(cloudtrail, 'CreateTrail', Name, call).flatMap((ask) =>
          creationAsks(ask, 'cloudtrail:AddTags', TagsList),
        ),
      run: async (input, call) => {
        const { Name: name, TagsList: tags = [] } = input
        const checked = checkName(name)
        if (E.isLeft(checked)) return checked
        const tagged = checkTags(fromAwsTags(tags))
        if (E.isLeft(tagged)) return tagged
        const { account, region } = call.caller.accountRegion
        const arn = trailArn(call.caller, name)
        const exists = refuse('TrailAlreadyExistsException', `Trail ${name} already exists for customer: ${account}`)
        if (state().trails.has(arn)) return exists
        const settings = await settingsOf(cloudtrail, call, input, NEW)
        if (E.isLeft(settings)) return settings
        const group = await logGroupOf(cloudtrail, call, input, undefined)
        if (E.isLeft(group)) return group
        const trail = { arn, account, region, name, settings: settings.right }
        const tried = await tryBucket(cloudtrail, trail)
        if (E.isLeft(tried)) return tried
        return change(cloudtrail, (now) => {
          if (now.trails.has(arn)) return exists
          const own = [...now.trails.values()].filter((one) => one.account === account && one.region === region)
          if (own.length >= TRAILS_MAX) {
            const why = `User: ${account} already has ${TRAILS_MAX} trails in ${region}.`
            return refuse('MaximumNumberOfTrailsExceededException', why)
          }
          return decided(
            [{ type: 'TrailCreated', ...trail, tags: fromAwsTags(tags) }, ...naming(arn, group.right)],
            described({ ...trail, logGroup: group.right }),
          )
        })
      },
    },
    UpdateTrail: {
      asks: ({ Name }, call) => onTrail(cloudtrail, 'UpdateTrail', Name, call),
      run: async (input, call) => {
        const found = findOwnTrail(state(), call.caller, input.Name)
        if (E.isLeft(found)) return found
        const settings = await settingsOf(cloudtrail, call, input, found.right.settings)
        if (E.isLeft(settings)) return settings
        const group = await logGroupOf(cloudtrail, call, input, found.right.logGroup)
        if (E.isLeft(group)) return group
        const trail = { ...found.right, settings: settings.right, logGroup: group.right ?? found.right.logGroup }
        const tried = await tryBucket(cloudtrail, trail)
        if (E.isLeft(tried)) return tried
        return changeOwn(call, input.Name, ({ arn }) => ({
          events: [{ type: 'TrailUpdated', arn, settings: settings.right }, ...naming(arn, group.right)],
          reply: described(trail),
        }))
      },
    },
    DeleteTrail: {
      asks: ({ Name }, call) => onTrail(cloudtrail, 'DeleteTrail', Name, call),
      run: ({ Name }, call) =>
        changeOwn(call, Name, ({ arn }) => ({ events: [{ type: 'TrailDeleted', arn }], reply: {} })),
    },
    StartLogging: {
      asks: ({ Name }, call) => onTrail(cloudtrail, 'StartLogging', Name, call),
      run: ({ Name }, call) =>
        changeOwn(call, Name, ({ arn, isLogging }) => ({
          events: isLogging ? [] : [{ type: 'LoggingStarted', arn, from: cloudtrail.events.end() }],
          reply: {},
        })),
    },
    StopLogging: {
      asks: ({ Name }, call) => onTrail(cloudtrail, 'StopLogging', Name, call),
      run: ({ Name }, call) =>
        changeOwn(call, Name, ({ arn, isLogging }) => ({
          events: isLogging ? [{ type: 'LoggingStopped', arn }] : [],
          reply: {},
        })),
    },
    GetTrail: {
      asks: ({ Name }, call) => onTrail(cloudtrail, 'GetTrail', Name, call),
      run: ({ Name }, { caller }) =>
        E.map((trail: Trail) => ({ Trail: whole(trail) }))(findTrail(state(), caller, Name, { shown: Name })),
    },
    DescribeTrails: {
      run: ({ trailNameList: names = [], includeShadowTrails: withShadows = true }, { caller }) => {
        const here = trailsHere(state(), caller, withShadows)
        if (names.length === 0) return E.right({ trailList: here.map(whole) })
        const found: Trail[] = []
        for (const name of names) {
          const trail = findTrail(state(), caller, name)
          if (E.isRight(trail)) found.push(trail.right)
          else if (trail.left.code === 'InvalidTrailNameException') return trail
        }
        return E.right({ trailList: found.map(whole) })
      },
    },
    ListTrails: {
      run: (_, { caller }) =>
        E.right({
          Trails: [...state().trails.values()]
            .filter(({ account }) => account === caller.accountRegion.account)
            .map(({ arn, name, region }) => ({ TrailARN: arn, Name: name, HomeRegion: region })),
        }),
    },
    GetTrailStatus: {
      asks: ({ Name }, call) => onTrail(cloudtrail, 'GetTrailStatus', Name, call),
      run: ({ Name }, { caller }) => E.map(statusOf)(findTrail(state(), caller, Name)),
    },
    PutEventSelectors: {
      asks: ({ TrailName }, call) => onTrail(cloudtrail, 'PutEventSelectors', TrailName, call),
      run: async (input, call) => {
        const given = selectorsOf(input)
        if (E.isLeft(given)) return given
        const { AdvancedEventSelectors } = input
        const EventSelectors = input.EventSelectors?.map(withDefaults)
        return changeOwn(call, input.TrailName, ({ arn }) => ({
          events: [{ type: 'SelectorsPut', arn, ...given.right }],
          reply: { TrailARN: arn, ...(given.right.isAdvanced ? { AdvancedEventSelectors } : { EventSelectors }) },
        }))
      },
    },
    GetEventSelectors: {
      asks: ({ TrailName }, call) => onTrail(cloudtrail, 'GetEventSelectors', TrailName, call),
      run: ({ TrailName }, { caller }) =>
        E.map(({ arn, selectors }: Trail) => {
          if (selectors === undefined) return { TrailARN: arn, EventSelectors: [withDefaults({})] }
          const given = parseJson(selectors.text) as unknown
          return selectors.isAdvanced
            ? { TrailARN: arn, AdvancedEventSelectors: given as ReadonlyArray<AdvancedEventSelector> }
            : { TrailARN: arn, EventSelectors: (given as ReadonlyArray<EventSelector>).map(withDefaults) }
        })(findTrail(state(), caller, TrailName)),
    },
    GetInsightSelectors: {
      asks: ({ TrailName = '' }, call) => onTrail(cloudtrail, 'GetInsightSelectors', TrailName, call),
      run: ({ TrailName = '' }, { caller }) => {
        const found = findTrail(state(), caller, TrailName)
        return E.isLeft(found)
          ? found
          : refuse(
              'InsightNotEnabledException',
              `Trail ${found.right.arn} does not have Insights enabled. Edit the trail settings to enable Insights, and then try the operation again.`,
            )
      },
    },
  }
}
