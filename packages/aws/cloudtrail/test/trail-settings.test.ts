import test, { type ExecutionContext } from 'ava'
import { awsError, type Input } from '@hsmlab/aws-front'
import { ACCOUNT, type World, world } from './world.ts'

const ARN = `arn:aws:cloudtrail:us-east-1:${ACCOUNT}:trail/audit`
const TRAIL = { Name: 'audit', S3BucketName: 'logs' }
const GROUP = `arn:aws:logs:us-east-1:${ACCOUNT}:log-group:trail`

const withTrail = async (t: ExecutionContext): Promise<World> => {
  const lab = world()
  await lab.open(true)
  t.teardown(lab.close)
  t.like(await lab.ask('CreateTrail', TRAIL), { TrailARN: ARN })
  return lab
}

test('trail names follow the naming rules of CloudTrail', async (t) => {
  const { ask } = await withTrail(t)
  for (const Name of ['ab', 'a'.repeat(129), 'a b c', '-abc', 'abc.', 'a_-b', '192.168.5.4']) {
    t.is(await ask('CreateTrail', { ...TRAIL, Name }), 'InvalidTrailNameException', Name)
  }
  for (const Name of ['a.b', 'a'.repeat(128)]) t.like(await ask('CreateTrail', { ...TRAIL, Name }), { Name })
})

const INVALID_SETTINGS: ReadonlyArray<readonly [what: string, settings: Input, code: string]> = [
  ['an invalid bucket name', { S3BucketName: 'Logs' }, 'InvalidS3BucketNameException'],
  ['a prefix that ends with a slash', { S3KeyPrefix: 'a/' }, 'InvalidS3PrefixException'],
  ['a prefix of more than 200 characters', { S3KeyPrefix: 'a'.repeat(201) }, 'InvalidS3PrefixException'],
  [
    'a multi-Region trail without global events',
    { IsMultiRegionTrail: true, IncludeGlobalServiceEvents: false },
    'InvalidParameterCombinationException',
  ],
  ['a log group ARN without :*', { CloudWatchLogsLogGroupArn: GROUP }, 'InvalidCloudWatchLogsLogGroupArnException'],
  ['a log group without a role', { CloudWatchLogsLogGroupArn: `${GROUP}:*` }, 'InvalidCloudWatchLogsRoleArnException'],
]

for (const [what, settings, code] of INVALID_SETTINGS) {
  test(`CreateTrail and UpdateTrail refuse ${what}`, async (t) => {
    const { ask } = await withTrail(t)
    t.is(await ask('CreateTrail', { ...TRAIL, Name: 'other', ...settings }), code)
    t.is(await ask('UpdateTrail', { ...TRAIL, ...settings }), code)
  })
}

for (const [fromS3, code] of [
  ['NoSuchBucket', 'S3BucketDoesNotExistException'],
  ['AccessDenied', 'InsufficientS3BucketPolicyException'],
  ['KMS.DisabledException', 'InsufficientEncryptionPolicyException'],
] as const) {
  test(`CreateTrail reports S3's ${fromS3} as ${code}`, async (t) => {
    const { ask, refuse } = await withTrail(t)
    refuse(awsError(fromS3, 'refused'))
    t.is(await ask('CreateTrail', { ...TRAIL, Name: 'other' }), code)
    t.is(await ask('GetTrail', { Name: 'other' }), 'TrailNotFoundException')
  })
}

test('the name of a trail is in use until the trail is deleted', async (t) => {
  const { ask } = await withTrail(t)
  t.is(await ask('CreateTrail', TRAIL), 'TrailAlreadyExistsException')
  await ask('DeleteTrail', { Name: ARN })
  t.like(await ask('CreateTrail', TRAIL), { TrailARN: ARN })
})

test('an account has at most five trails in a Region', async (t) => {
  const { ask } = await withTrail(t)
  for (const Name of ['two', 'three', 'four', 'five']) t.like(await ask('CreateTrail', { ...TRAIL, Name }), { Name })
  t.is(await ask('CreateTrail', { ...TRAIL, Name: 'six' }), 'MaximumNumberOfTrailsExceededException')
})

test('UpdateTrail keeps the settings that the request omits', async (t) => {
  const { ask } = await withTrail(t)
  await ask('UpdateTrail', { Name: 'audit', S3KeyPrefix: 'all' })
  await ask('UpdateTrail', { Name: 'audit', EnableLogFileValidation: true })
  t.like(await ask('GetTrail', { Name: 'audit' }), {
    Trail: { ...TRAIL, S3KeyPrefix: 'all', LogFileValidationEnabled: true },
  })
})

const equals = (Field: string, ...Equals: ReadonlyArray<string>) => ({ Field, Equals })
const advanced = (...FieldSelectors: ReadonlyArray<Input>): Input => ({ AdvancedEventSelectors: [{ FieldSelectors }] })
const MANAGEMENT = equals('eventCategory', 'Management')

const INVALID_SELECTORS: ReadonlyArray<readonly [what: string, selectors: Input]> = [
  ['a request without selectors', {}],
  ['basic and advanced selectors together', { EventSelectors: [{}], ...advanced(MANAGEMENT) }],
  ['six basic selectors', { EventSelectors: Array.from({ length: 6 }, () => ({})) }],
  ['an unknown type of data resource', { EventSelectors: [{ DataResources: [{ Type: 'AWS::SQS::Queue' }] }] }],
  ['the exclusion of S3 events', { EventSelectors: [{ ExcludeManagementEventSources: ['s3.amazonaws.com'] }] }],
  ['an unknown field', advanced(MANAGEMENT, equals('colour', 'red'))],
  ['a field without a value', advanced(MANAGEMENT, equals('eventName'))],
  ['an advanced selector without eventCategory', advanced(equals('readOnly', 'true'))],
  ['a selector of data events without resources.type', advanced(equals('eventCategory', 'Data'))],
]

for (const [what, selectors] of INVALID_SELECTORS) {
  test(`PutEventSelectors refuses ${what}`, async (t) => {
    const { ask } = await withTrail(t)
    t.is(await ask('PutEventSelectors', { TrailName: 'audit', ...selectors }), 'InvalidEventSelectorsException')
  })
}

test('a trail has at most 50 tags', async (t) => {
  const { ask } = await withTrail(t)
  const TagsList = Array.from({ length: 50 }, (_, at) => ({ Key: `tag${at}`, Value: '' }))
  const addOne = () => ask('AddTags', { ResourceId: ARN, TagsList: [{ Key: 'more', Value: '' }] })
  t.deepEqual(await ask('AddTags', { ResourceId: ARN, TagsList }), {})
  t.is(await addOne(), 'TagsLimitExceededException')
  await ask('RemoveTags', { ResourceId: ARN, TagsList: TagsList.slice(0, 1) })
  t.deepEqual(await addOne(), {})
})
