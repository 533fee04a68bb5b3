import { CloudTrail } from '@aws-sdk/client-cloudtrail'
import { ACCOUNT, outcomeOf, roleArn, userArn } from '@hsmlab/aws-front/testing'
import { arnOf, check, Name, S3BucketName, TrailARN, unknown } from './check.ts'

const OTHER = { Name: 'other', S3BucketName }
const EXISTS = `TrailAlreadyExistsException: Trail other already exists for customer: ${ACCOUNT}`
const NO_POLICY = `InsufficientS3BucketPolicyException: Incorrect S3 bucket policy is detected for bucket: ${S3BucketName}`

check(
  'a new trail has the documented defaults',
  'create-trail-defaults-and-arn-format describe-trails-unknown-name-returns-empty',
  async (t, { api, describe }) => {
    const trail = await describe()
    t.deepEqual(trail, {
      Name,
      S3BucketName,
      TrailARN,
      HomeRegion: 'us-east-1',
      IncludeGlobalServiceEvents: true,
      IsMultiRegionTrail: false,
      LogFileValidationEnabled: false,
      IsOrganizationTrail: false,
      HasCustomEventSelectors: false,
      HasInsightSelectors: false,
    })
    t.deepEqual((await api.describeTrails({ trailNameList: [Name, 'other'] })).trailList, [trail])
  },
)

check('DescribeTrails skips a malformed ARN', 'op-contract-describe-trails', async (t, { api, describe }) => {
  t.deepEqual((await api.describeTrails({})).trailList, [await describe()])
  t.deepEqual((await api.describeTrails({ trailNameList: ['arn:aws:cloudtrail:bad'] })).trailList, [])
})

check(
  'ListTrails needs a permission without a resource',
  'op-contract-list-trails',
  async (t, { api, user, refuses }) => {
    t.deepEqual((await api.listTrails({})).Trails, [{ Name, TrailARN, HomeRegion: 'us-east-1' }])
    await refuses(
      new CloudTrail(user('nobody')).listTrails({}),
      `AccessDeniedException: User: ${userArn('nobody')} is not authorized to perform: cloudtrail:ListTrails because no identity-based policy allows the cloudtrail:ListTrails action`,
    )
  },
)

check(
  'only one of several trails with the same name is created',
  'op-contract-create-trail create-trail-duplicate-name-fails trail-concurrent-create-same-name-exactly-one-succeeds',
  async (t, { api, refuses }) => {
    const calls = [1, 2, 3].map(() => api.createTrail({ ...OTHER, EnableLogFileValidation: true }))
    t.deepEqual((await Promise.all(calls.map(outcomeOf))).sort(), [EXISTS, EXISTS, 'accepted'])
    t.like(await Promise.any(calls), { ...OTHER, TrailARN: arnOf('other'), LogFileValidationEnabled: true })
    await refuses(api.createTrail({ ...OTHER, S3BucketName: 'second' }), EXISTS)
    t.like(await api.getTrail(OTHER), { Trail: OTHER })
  },
)

check('a trail name follows the naming rules', 'create-trail-invalid-name-fails', async (_, { api, refuses }) => {
  for (const [name, rule] of [
    ['bad name!', 'must end with a letter or number.'],
    ['ab', 'too short. Minimum allowed length: 3 characters. Specified name length: 2 characters.'],
    ['my--trail', 'or ARN cannot have adjacent periods (.), hyphens (-), or underscores (_).'],
  ])
    await refuses(api.createTrail({ Name: name, S3BucketName }), `InvalidTrailNameException: Trail name ${rule}`)
})

check(
  'GetTrail reports a deleted trail by its name',
  `create-describe-delete-trail-lifecycle op-contract-delete-trail op-contract-get-trail trail-not-found-errors
  update-trail-nonexistent-rejected`,
  async (t, { api, describe, refuses }) => {
    await api.deleteTrail({ Name })
    await refuses(describe(), unknown(Name))
    t.deepEqual([(await api.listTrails({})).Trails, (await api.describeTrails({})).trailList], [[], []])
  },
)

check(
  'other operations report a deleted trail by its ARN',
  'mutating-ops-unknown-trail-fail',
  async (_, { api, refuses }) => {
    await api.deleteTrail({ Name })
    const calls = [
      api.deleteTrail({ Name }),
      api.updateTrail({ Name, S3BucketName }),
      api.startLogging({ Name }),
      api.stopLogging({ Name }),
      api.getTrailStatus({ Name }),
      api.getEventSelectors({ TrailName: Name }),
      api.putEventSelectors({ TrailName: Name, EventSelectors: [{}] }),
    ]
    await Promise.all(calls.map((call) => refuses(call, unknown(TrailARN))))
  },
)

check(
  'CreateTrail needs a bucket that CloudTrail may write to',
  `create-trail-bucket-without-policy-fails create-trail-bucket-without-policy-rejected
  create-trail-nonexistent-bucket-fails trail-creation-on-unpolicied-bucket-rejected-and-succeeds-once-policied
  update-event-data-store-during-active-ingestion-wrong-state-rejected`,
  async (t, { api, failS3, refuses }) => {
    failS3('NoSuchBucket')
    await refuses(api.createTrail(OTHER), `S3BucketDoesNotExistException: S3 bucket ${S3BucketName} does not exist!`)
    failS3('AccessDenied')
    await refuses(api.createTrail(OTHER), NO_POLICY)
    await refuses(api.getTrail(OTHER), unknown('other'))
    failS3()
    t.like(await api.createTrail(OTHER), OTHER)
  },
)

check(
  'UpdateTrail tests the bucket, and StartLogging does not',
  'start-logging-revoked-bucket-permission-denied',
  async (t, { api, describe, failS3, refuses }) => {
    failS3('AccessDenied')
    await api.startLogging({ Name })
    await refuses(api.updateTrail({ Name, S3KeyPrefix: 'new' }), NO_POLICY)
    t.like(await describe(), { S3KeyPrefix: undefined })
  },
)

check(
  'an absent key counts as a missing permission',
  'create-trail-unknown-kms-key-rejected',
  async (t, { api, describe, refuses }) => {
    const [home, id] = [`arn:aws:kms:us-east-1:${ACCOUNT}`, '1234abcd-12ab-34cd-56ef-1234567890ab']
    const [near, far] = [`${home}:key/${id}`, `arn:aws:kms:eu-west-1:${ACCOUNT}:key/${id}`]
    const denied = (arn: string) =>
      `InsufficientEncryptionPolicyException: Insufficient permissions to access S3 bucket trails or KMS key ${arn}.`
    const absent = (arn: string) =>
      `KmsKeyNotFoundException: KMS key ID ${arn} does not exist, or s3 bucket trails and key are not in the same region.`
    for (const [KmsKeyId, expected] of [
      [near, denied(near)],
      [id, denied(near)],
      ['alias/none', denied(`${home}:alias/none`)],
      ['no-id', absent(`${home}:key/no-id`)],
      [far, absent(far)],
    ] as const) {
      await refuses(api.updateTrail({ Name, KmsKeyId }), expected)
      await refuses(api.createTrail({ ...OTHER, KmsKeyId }), expected)
    }
    t.like(await describe(), { KmsKeyId: undefined })
  },
)

check(
  'in strict mode, a log group and its role must both exist',
  'create-trail-cloudwatch-logs-arn-validation',
  async (t, { api, describe, refuses }) => {
    const groupArn = (name: string) => `arn:aws:logs:us-east-1:${ACCOUNT}:log-group:${name}:*`
    const [group, role] = [groupArn('trail'), roleArn('admin')]
    for (const [CloudWatchLogsLogGroupArn, CloudWatchLogsRoleArn, expected] of [
      [groupArn('absent'), role, 'LogGroupArnException: You must specify an existing log group.'],
      [
        groupArn('absent'),
        roleArn('absent'),
        'RoleArnException: Access denied. Verify in IAM that the role has adequate trust relationships.',
      ],
      // The suite has no other spellings of the ARN. They name no group of the trail's account and Region.
      ...[
        group.replace(':aws:', ':aws-cn:'),
        group.replace('east-1', 'west-2'),
        group.replace(ACCOUNT, '999999999999'),
      ].map((other) => [other, role, 'LogGroupArnException: You must specify an existing log group.']),
      [group, undefined, 'RoleArnException: You must specify a log group and a role ARN.'],
      [undefined, role, 'LogGroupArnException: You must specify a log group and a role ARN.'],
      ['no-arn', role, 'LogGroupArnException: CloudTrail cannot validate the specified log group ARN.'],
    ]) {
      const pair = { CloudWatchLogsLogGroupArn, CloudWatchLogsRoleArn }
      await refuses(api.updateTrail({ Name, ...pair }), `InvalidCloudWatchLogs${expected}`)
      await refuses(api.createTrail({ ...OTHER, ...pair }), `InvalidCloudWatchLogs${expected}`)
    }
    const pair = { CloudWatchLogsLogGroupArn: group, CloudWatchLogsRoleArn: role }
    t.like(await api.updateTrail({ Name, ...pair }), pair)
    t.like(await describe(), pair)
  },
  { strict: true },
)

check(
  'unlike AWS, a trail cannot have an SNS topic',
  'create-trail-sns-topic-without-policy-fails',
  async (t, { api }) => {
    t.regex(
      await outcomeOf(api.updateTrail({ Name, SnsTopicName: 'topic' })),
      /^UnsupportedOperationException: .*Amazon SNS/,
    )
  },
)

check(
  'UpdateTrail changes only the given settings',
  'update-trail-mutations update-trail-multi-region-flip-preserves-configuration update-trail-success-contract',
  async (t, { api, describe }) => {
    const TagsList = [{ Key: 'team', Value: 'keys' }]
    await api.addTags({ ResourceId: TrailARN, TagsList })
    await api.putEventSelectors({ TrailName: Name, EventSelectors: [{ ReadWriteType: 'WriteOnly' }] })
    for (const change of [
      { S3KeyPrefix: 'new' },
      { IsMultiRegionTrail: true },
      { IsMultiRegionTrail: false },
      { IncludeGlobalServiceEvents: false },
    ]) {
      const before = await describe()
      t.like(await api.updateTrail({ Name, ...change }), { TrailARN, ...change })
      t.deepEqual((await api.describeTrails({ trailNameList: [TrailARN] })).trailList, [{ ...before, ...change }])
      t.is((await api.listTrails({})).Trails?.length, 1)
    }
    for (const isOn of [true, false])
      t.is((await api.updateTrail({ Name, EnableLogFileValidation: isOn })).LogFileValidationEnabled, isOn)
    t.like(await api.listTags({ ResourceIdList: [TrailARN] }), { ResourceTagList: [{ TagsList }] })
  },
)

check('concurrent updates are not mixed', 'trail-concurrent-update-last-writer-wins', async (t, { api, describe }) => {
  await Promise.all(
    [true, false].map((flag) => api.updateTrail({ Name, S3KeyPrefix: `${flag}`, IncludeGlobalServiceEvents: flag })),
  )
  const trail = await describe()
  t.is(trail?.S3KeyPrefix, `${trail?.IncludeGlobalServiceEvents}`)
})

check(
  'starting and stopping are idempotent and leave their times',
  `op-contract-get-trail-status op-contract-start-logging op-contract-stop-logging start-stop-logging-idempotency
  start-stop-logging-transitions`,
  async (t, { api, dateIn }) => {
    await api.stopLogging({ Name })
    t.like(await api.getTrailStatus({ Name }), { IsLogging: false, StartLoggingTime: undefined })
    await api.startLogging({ Name })
    await api.startLogging({ Name })
    t.like(await api.getTrailStatus({ Name }), { IsLogging: true, StartLoggingTime: dateIn(0) })
    await api.stopLogging({ Name })
    t.like(await api.getTrailStatus({ Name }), {
      IsLogging: false,
      StartLoggingTime: dateIn(0),
      StopLoggingTime: dateIn(0),
    })
  },
)

check(
  'the deprecated status members are empty until they are set',
  'get-trail-status-delivery-field-absence-and-dual-representation',
  async (t, { api, dateIn }) => {
    const { $metadata: _, ...status } = await api.getTrailStatus({ Name })
    t.deepEqual(status, {
      IsLogging: false,
      LatestDeliveryAttemptTime: '',
      LatestDeliveryAttemptSucceeded: '',
      LatestNotificationAttemptTime: '',
      LatestNotificationAttemptSucceeded: '',
      TimeLoggingStarted: '',
      TimeLoggingStopped: '',
    })
    const now = dateIn(0).toISOString().replace(/\.\d+/, '')
    await api.startLogging({ Name })
    t.like(await api.getTrailStatus({ Name }), { TimeLoggingStarted: now, TimeLoggingStopped: '' })
    await api.stopLogging({ Name })
    t.like(await api.getTrailStatus({ Name }), { TimeLoggingStarted: now, TimeLoggingStopped: now })
  },
)

check(
  'ListPublicKeys returns the keys that are valid in the time range',
  'list-public-keys-shape-and-time-range-validation list-public-keys-time-range-window',
  async (t, { api, clock, dateIn, refuses }) => {
    const [StartTime, EndTime] = [dateIn(-86_400), dateIn(0)]
    await clock.advance(1000)
    const { PublicKeyList: [key] = [] } = await api.listPublicKeys({ StartTime, EndTime })
    t.truthy(key?.Value && key.Fingerprint)
    t.true(Number(key?.ValidityStartTime) <= Number(EndTime) && Number(key?.ValidityEndTime) >= Number(StartTime))
    t.deepEqual(
      (await api.listPublicKeys({ StartTime: new Date('2005-01-01'), EndTime: new Date('2005-01-02') })).PublicKeyList,
      [],
    )
    await refuses(
      api.listPublicKeys({ StartTime: EndTime, EndTime: StartTime }),
      'InvalidTimeRangeException: Invalid input parameter! Start time is after end time',
    )
  },
)

check(
  'a trail moves only to a bucket that CloudTrail may write to',
  'update-trail-second-bucket-then-unpolicied-third-bucket-refused',
  async (t, { api, describe, failS3, refuses }) => {
    const moved = { Name, S3BucketName: 'second', IncludeGlobalServiceEvents: false }
    t.like(await api.updateTrail(moved), moved)
    failS3('AccessDenied')
    await refuses(api.updateTrail({ Name, S3BucketName }), NO_POLICY)
    t.like(await describe(), moved)
  },
)
