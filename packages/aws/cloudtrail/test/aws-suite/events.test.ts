import { CloudTrail, type LookupAttribute } from '@aws-sdk/client-cloudtrail'
import { CloudWatchLogs, type CloudWatchLogsServiceException } from '@aws-sdk/client-cloudwatch-logs'
import { ACCOUNT, roleArn, userArn } from '@hsmlab/aws-front/testing'
import { arnOf, check, Name, TrailARN, unknown } from './check.ts'

const MARK = ['EventName', 'DescribeTrails'] as const
const mark = (api: CloudTrail, name = 'marker') => api.describeTrails({ trailNameList: [name] })

check(
  'an event agrees with its record, and each of its attributes finds it',
  `lookup-events-cloudtrail-event-is-json-string lookup-events-returns-the-record-for-my-own-api-call
  lookup-events-secondary-attribute-indexes-agree-on-my-own-event`,
  async (t, { api, dateIn, lookUp }) => {
    const [EventTime, EventSource] = [dateIn(0), 'cloudtrail.amazonaws.com']
    await mark(api)
    const [event] = await lookUp(...MARK)
    t.like(event, { EventId: event?.record.eventID, EventSource, EventTime, ReadOnly: 'true' })
    t.like(event?.record, {
      eventName: 'DescribeTrails',
      eventSource: EventSource,
      eventTime: EventTime.toISOString().replace(/\.\d+/, ''),
      awsRegion: 'us-east-1',
      recipientAccountId: ACCOUNT,
      readOnly: true,
      eventCategory: 'Management',
      eventType: 'AwsApiCall',
    })
    t.deepEqual(event?.record.requestParameters, { trailNameList: ['marker'] })
    t.regex(event?.record.eventVersion ?? '', /^\d+\.\d+$/)
    for (const key of ['AccessKeyId', 'Username', 'EventSource', 'EventName'] as const) {
      const found = await lookUp(key, event?.[key] ?? '')
      t.true(
        found.some(({ EventId }) => EventId === event?.EventId) && found.every((each) => each[key] === event?.[key]),
      )
      t.deepEqual(await lookUp(key, 'never'), [])
    }
    t.deepEqual(await lookUp('ResourceName', 'never'), [])
  },
)

check(
  'the history has the calls about a trail',
  'e2e-trail-create-log-lookup-delete e2e-trail-log-event-lookup-teardown e2e-trail-logging-lookup-events-consequence',
  async (t, { api, lookUp }) => {
    await api.startLogging({ Name })
    await api.listTags({ ResourceIdList: [TrailARN] })
    await api.getTrailStatus({ Name })
    t.like(await lookUp('EventName', 'ListTags'), [{ record: { requestParameters: { resourceIdList: [TrailARN] } } }])
    t.like(await lookUp('EventName', 'GetTrailStatus'), [{ record: { requestParameters: { name: Name } } }])
    t.is((await lookUp('ResourceName', Name)).at(-1)?.EventName, 'CreateTrail')
  },
)

check(
  'the history is newest first, and does not depend on a trail',
  'event-history-is-independent-of-the-trail-lifecycle lookup-events-ordering-and-shape',
  async (t, { api, lookUp }) => {
    await mark(api, 'before')
    await api.startLogging({ Name })
    await mark(api, 'during')
    await api.deleteTrail({ Name })
    await mark(api, 'after')
    const events = await lookUp(...MARK)
    t.deepEqual(
      events.map(({ record }) => record.requestParameters?.['trailNameList']),
      [['after'], ['during'], ['before']],
    )
    t.deepEqual(await lookUp(...MARK), events)
  },
)

check(
  'a failed change is not read-only',
  'lookup-events-read-only-filter-partitions-my-own-read-and-write',
  async (t, { api, lookUp, refuses }) => {
    await mark(api)
    await refuses(api.deleteTrail({ Name: 'other' }), unknown(arnOf('other')))
    const names = async (value: string) => (await lookUp('ReadOnly', value)).map(({ EventName }) => EventName)
    t.deepEqual([await names('true'), await names('false')], [['DescribeTrails'], ['DeleteTrail', 'CreateTrail']])
  },
)

check(
  'a time range includes both ends',
  'lookup-events-window-boundary-is-exact-and-future-window-is-empty',
  async (t, { api, clock, dateIn, lookUp }) => {
    const [before, at, after] = [dateIn(0), dateIn(1), dateIn(2)]
    for (let count = 0; count < 3; count += 1) {
      await mark(api)
      await clock.advance(1200)
    }
    const times = async (StartTime?: Date, EndTime?: Date) =>
      (await lookUp(...MARK, { StartTime, EndTime })).map(({ EventTime }) => EventTime)
    t.deepEqual([await times(undefined, before), await times(at, at), await times(after)], [[before], [at], [after]])
    const { Events, NextToken } = await api.lookupEvents({ StartTime: dateIn(3600), EndTime: dateIn(7200) })
    t.deepEqual([Events, NextToken], [[], undefined])
  },
)

check(
  'a time range must be in order, and a token must be genuine',
  'lookup-events-invalid-time-range-fails op-contract-lookup-events lookup-events-invalid-next-token-fails',
  async (_, { api, dateIn, refuses }) => {
    await refuses(
      api.lookupEvents({ StartTime: dateIn(0), EndTime: dateIn(-60) }),
      'InvalidTimeRangeException: The start time precedes the end time.',
    )
    await refuses(api.lookupEvents({ NextToken: 'no-token' }), "InvalidNextTokenException: Can't decrypt marker")
  },
)

check(
  'an unknown category has its own error',
  'lookup-events-invalid-event-category-fails',
  async (_, { api, refuses }) => {
    await refuses(
      api.lookupEvents({ EventCategory: 'other' as never }),
      'InvalidEventCategoryException: Invalid event category specified.',
    )
  },
)

check(
  'a page has at most 50 events, and its token can be used again',
  'lookup-events-max-results-bound-and-token-stability',
  async (t, { api, clock }) => {
    for (let count = 0; count < 50; count += 1) await mark(api)
    await clock.advance(1000)
    const { Events, NextToken } = await api.lookupEvents({ MaxResults: 1001 })
    t.is(Events?.length, 50)
    for (const MaxResults of [1, 51])
      t.like(await api.lookupEvents({ NextToken, MaxResults }), {
        Events: [{ EventName: 'CreateTrail' }],
        NextToken: undefined,
      })
  },
)

check(
  'only the first lookup attribute applies',
  'lookup-events-single-lookup-attribute-enforced',
  async (t, { api, lookUp, refuses }) => {
    const count = async (...names: string[]) => {
      const LookupAttributes = names.map((AttributeValue): LookupAttribute => ({
        AttributeKey: 'EventName',
        AttributeValue,
      }))
      return (await api.lookupEvents({ LookupAttributes })).Events?.length
    }
    t.deepEqual([await count('CreateTrail', 'Never'), await count('Never', 'CreateTrail'), await count(' ')], [1, 0, 0])
    await refuses(
      lookUp('Colour' as never, 'red'),
      'InvalidLookupAttributesException: Lookup attribute key cannot be null or empty.',
    )
    await refuses(lookUp('ReadOnly', 'maybe'), 'InvalidLookupAttributesException: Lookup attribute key is invalid.')
  },
)

check(
  'a user and a role session have different identities',
  'lookup-events-separates-an-iam-user-identity-from-an-assumed-role-identity',
  async (t, { api, user, session, lookUp }) => {
    const admin = session('admin')
    await mark(api)
    await mark(new CloudTrail(admin))
    const [byRole, byUser] = await lookUp(...MARK)
    t.deepEqual([byRole?.Username, byUser?.Username], ['job', 'owner'])
    t.deepEqual(byUser?.record.userIdentity, {
      type: 'IAMUser',
      userName: 'owner',
      principalId: 'AIDAEXAMPLE',
      arn: userArn('owner'),
      accountId: ACCOUNT,
      accessKeyId: user('owner').credentials.accessKeyId,
    })
    t.like(byRole?.record.userIdentity, {
      type: 'AssumedRole',
      principalId: 'AROAEXAMPLE:job',
      arn: `arn:aws:sts::${ACCOUNT}:assumed-role/admin/job`,
      accessKeyId: admin.credentials.accessKeyId,
      sessionContext: {
        sessionIssuer: { type: 'Role', userName: 'admin', principalId: 'AROAEXAMPLE', arn: roleArn('admin') },
      },
    })
  },
)

check(
  'a denied call is recorded without its parameters',
  'lookup-events-records-a-denied-call-with-errorcode-and-correlates-the-sdk-request-id',
  async (t, { session, lookUp }) => {
    const call = new CloudWatchLogs(session('idle')).describeLogGroups({ logGroupNamePrefix: 'orders' })
    const error = await t.throwsAsync<CloudWatchLogsServiceException>(call, { name: 'AccessDeniedException' })
    const [denied] = await lookUp('EventName', 'DescribeLogGroups')
    t.like(denied?.record, {
      errorCode: 'AccessDenied',
      errorMessage: error.message,
      requestID: error.$metadata.requestId,
      requestParameters: null,
      responseElements: null,
      readOnly: true,
    })
    t.deepEqual(denied?.Resources, [])
    const requestParameters = { logGroupName: 'orders' }
    const { $metadata } = await new CloudWatchLogs(session('admin')).createLogGroup(requestParameters)
    const [allowed] = await lookUp('EventName', 'CreateLogGroup')
    t.like(allowed?.record, {
      errorCode: undefined,
      requestID: $metadata.requestId,
      requestParameters,
      readOnly: false,
    })
    t.deepEqual(
      allowed?.Resources?.map(({ ResourceName }) => ResourceName),
      ['orders'],
    )
  },
)

check(
  'a record has the user agent, address and TLS parameters of its call',
  'lookup-events-records-the-transport-details-of-my-own-call',
  async (t, { user, lookUp }) => {
    await mark(new CloudTrail({ ...user('owner'), endpoint: 'https://localhost:4580', customUserAgent: 'orders-app' }))
    const [event] = await lookUp(...MARK)
    t.regex(event?.record.userAgent ?? '', /^aws-sdk-js.*orders-app/)
    t.is(event?.record.sourceIPAddress, '127.0.0.1')
    t.deepEqual(event?.record.tlsDetails, {
      tlsVersion: 'TLSv1.3',
      cipherSuite: 'TLS_AES_128_GCM_SHA256',
      clientProvidedHostHeader: 'localhost',
    })
  },
)

check(
  'a trail delivers the record of the history under the documented key',
  'trail-delivers-a-gzipped-log-file-to-the-documented-s3-key-layout',
  async (t, { api, bucket, clock, dateIn, lookUp }) => {
    await api.startLogging({ Name })
    await mark(api)
    await clock.advance(60_000)
    const [key = '', file] = [...bucket].find(([, { text }]) => text.includes('marker')) ?? []
    const day = dateIn(0).toISOString().slice(0, 10).replaceAll('-', '/')
    t.regex(
      key,
      new RegExp(
        `^AWSLogs/${ACCOUNT}/CloudTrail/us-east-1/${day}/${ACCOUNT}_CloudTrail_us-east-1_\\d{8}T\\d{4}Z_\\w+\\.json\\.gz$`,
      ),
    )
    t.deepEqual(
      (JSON.parse(file?.text ?? '') as { Records: unknown[] }).Records.at(-1),
      (await lookUp(...MARK))[0]?.record,
    )
    const status = await api.getTrailStatus({ Name })
    t.is(status.LatestDeliveryError, undefined)
    t.is(status.LatestDeliveryAttemptSucceeded, status.LatestDeliveryTime?.toISOString().replace(/\.\d+/, ''))
  },
)
