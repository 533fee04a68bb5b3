import { createHash, createPublicKey, verify } from 'node:crypto'
import test, { type ExecutionContext } from 'ava'
import { type Input, serviceCaller } from '@hsmlab/aws-front'
import { ACCOUNT, alice, type World, world } from './world.ts'

const ARN = `arn:aws:cloudtrail:us-east-1:${ACCOUNT}:trail/audit`
const TRAIL = { Name: 'audit', S3BucketName: 'logs', EnableLogFileValidation: true }
/** Long enough for a log file and its digest to be delivered. */
const WHILE_MILLIS = 15_000

const open = async (t: ExecutionContext): Promise<World> => {
  const lab = world()
  await lab.open(true)
  t.teardown(lab.close)
  return lab
}

/** A test setup with a trail that is logging. */
const logging = async (t: ExecutionContext, trail: Input = TRAIL): Promise<World> => {
  const lab = await open(t)
  t.not(typeof (await lab.ask('CreateTrail', trail)), 'string')
  t.deepEqual(await lab.ask('StartLogging', { Name: 'audit' }), {})
  return lab
}

type Records = Readonly<{ Records: ReadonlyArray<Readonly<{ eventName: string }>> }>
type Digest = Readonly<{
  digestEndTime: string
  digestS3Object: string
  previousDigestS3Object: string | null
  previousDigestSignature: string | null
  logFiles: ReadonlyArray<Readonly<{ s3Object: string; hashValue: string }>>
}>

const filesIn = ({ bucket }: World, kind: string) =>
  [...bucket]
    .filter(([key, { text }]) => key.includes(`/${kind}/`) && text !== '')
    .map(([key, put]) => ({ key, ...put }))
const eventsIn = (lab: World): ReadonlyArray<string> =>
  filesIn(lab, 'CloudTrail').flatMap(({ text }) =>
    (JSON.parse(text) as Records).Records.map(({ eventName }) => eventName),
  )
const digestsIn = (lab: World) =>
  filesIn(lab, 'CloudTrail-Digest').map((file) => ({ ...file, digest: JSON.parse(file.text) as Digest }))

test('events are delivered in a log file, and a signed digest references that file and the previous digest', async (t) => {
  const lab = await logging(t)
  for (const name of ['OpenSafe', 'ListSafes']) {
    void lab.record(name)
    await lab.clock.advance(WHILE_MILLIS)
  }
  t.deepEqual(eventsIn(lab), ['OpenSafe', 'ListSafes'])
  const [first, second] = digestsIn(lab)
  t.is(first?.digest.previousDigestS3Object, null)
  t.is(second?.digest.previousDigestS3Object, first?.key)
  for (const { s3Object, hashValue } of [first, second].flatMap((file) => file?.digest.logFiles ?? [])) {
    t.is(
      createHash('sha256')
        .update(lab.bucket.get(s3Object)?.text ?? '')
        .digest('hex'),
      hashValue,
    )
  }

  const { PublicKeyList } = (await lab.ask('ListPublicKeys')) as { PublicKeyList: ReadonlyArray<{ Value: Uint8Array }> }
  const key = createPublicKey({ key: Buffer.from(PublicKeyList[0]?.Value ?? []), format: 'der', type: 'pkcs1' })
  for (const { text, input, digest } of digestsIn(lab)) {
    const hash = createHash('sha256').update(text).digest('hex')
    const signed = [
      digest.digestEndTime,
      `logs/${digest.digestS3Object}`,
      hash,
      digest.previousDigestSignature ?? 'null',
    ]
    const { signature = '' } = input['Metadata'] as Readonly<{ signature?: string }>
    t.true(verify('sha256', Buffer.from(signed.join('\n')), key, Buffer.from(signature, 'hex')))
  }
})

test('delivery’s own calls do not trigger another file, so an idle instance stops delivering', async (t) => {
  const lab = await logging(t)
  void lab.record()
  await lab.clock.advance(WHILE_MILLIS)
  const caller = serviceCaller('cloudtrail.amazonaws.com', { accountRegion: alice.accountRegion, sourceArn: ARN })
  void lab.record('ListSafes', { caller })
  await lab.clock.advance(WHILE_MILLIS)
  t.is(lab.clock.pending(), 0)
  t.deepEqual(eventsIn(lab), ['OpenSafe'])
  void lab.record()
  await lab.clock.advance(WHILE_MILLIS)
  t.deepEqual(eventsIn(lab), ['OpenSafe', 'ListSafes', 'OpenSafe'])
})

test('in real time, log files take minutes and a digest is delivered every hour even without events', async (t) => {
  const lab = world({ isRealTime: true })
  await lab.open(true)
  t.teardown(lab.close)
  await lab.ask('CreateTrail', TRAIL)
  await lab.ask('StartLogging', { Name: 'audit' })
  void lab.record()
  await lab.clock.advance(4 * 60_000)
  t.deepEqual(eventsIn(lab), [])
  await lab.clock.advance(2 * 60_000)
  t.deepEqual(eventsIn(lab), ['OpenSafe'])
  await lab.clock.advance(2 * 3_600_000)
  t.deepEqual(
    digestsIn(lab).map(({ digest }) => digest.logFiles.length),
    [1, 0],
  )
})

test('a failed delivery appears in the trail status and is retried', async (t) => {
  const lab = await logging(t)
  lab.refuse({ code: 'AccessDenied', message: 'no' })
  void lab.record()
  await lab.clock.advance(WHILE_MILLIS)
  t.like(await lab.ask('GetTrailStatus', { Name: 'audit' }), { IsLogging: true, LatestDeliveryError: 'AccessDenied' })
  lab.refuse(undefined)
  await lab.clock.advance(60_000)
  t.deepEqual(eventsIn(lab), ['OpenSafe'])
  t.like(await lab.ask('GetTrailStatus', { Name: 'audit' }), { LatestDeliveryError: undefined })
})

test('after a restart, delivery resumes where it stopped', async (t) => {
  const lab = await logging(t)
  void lab.record()
  await lab.clock.advance(WHILE_MILLIS)
  await lab.record()
  await lab.close()
  await lab.open(false)
  await lab.clock.advance(WHILE_MILLIS)
  t.is(eventsIn(lab).length, 2)
  const [first, second] = digestsIn(lab)
  t.is(second?.digest.previousDigestS3Object, first?.key)
})

test('a stopped trail delivers nothing; its next digest begins a new chain', async (t) => {
  const lab = await logging(t)
  void lab.record()
  await lab.clock.advance(WHILE_MILLIS)
  await lab.ask('StopLogging', { Name: 'audit' })
  void lab.record('ListSafes')
  await lab.clock.advance(WHILE_MILLIS)
  await lab.ask('StartLogging', { Name: 'audit' })
  void lab.record()
  await lab.clock.advance(WHILE_MILLIS)
  t.deepEqual(eventsIn(lab), ['OpenSafe', 'OpenSafe'])
  t.deepEqual(
    digestsIn(lab).map(({ digest }) => digest.previousDigestS3Object),
    [null, null],
  )
})

const selected = async (t: ExecutionContext, selectors: Input): Promise<ReadonlyArray<string>> => {
  const lab = await logging(t)
  t.not(typeof (await lab.ask('PutEventSelectors', { TrailName: 'audit', ...selectors })), 'string')
  for (const name of ['OpenSafe', 'ListSafes', 'ReadSafe']) void lab.record(name)
  await lab.clock.advance(WHILE_MILLIS)
  return eventsIn(lab)
}

test('a trail delivers only the events that its selectors match', async (t) => {
  t.deepEqual(await selected(t, { EventSelectors: [{ ReadWriteType: 'WriteOnly' }] }), ['OpenSafe'])
  const field = (Field: string, ...Equals: ReadonlyArray<string>) => ({ Field, Equals })
  const management = { FieldSelectors: [field('eventCategory', 'Management'), field('readOnly', 'true')] }
  t.deepEqual(await selected(t, { AdvancedEventSelectors: [management] }), ['ListSafes'])
  const others = {
    FieldSelectors: [field('eventCategory', 'Management'), { Field: 'eventSource', NotStartsWith: ['safes'] }],
  }
  t.deepEqual(await selected(t, { AdvancedEventSelectors: [others] }), [])
})

test('files are stored under the prefix, with the trail’s KMS key for log files and SSE-S3 for digests', async (t) => {
  const lab = await logging(t, { ...TRAIL, S3KeyPrefix: 'audit/logs', KmsKeyId: 'alias/audit' })
  void lab.record()
  await lab.clock.advance(WHILE_MILLIS)
  const [[log], [digest]] = [filesIn(lab, 'CloudTrail'), filesIn(lab, 'CloudTrail-Digest')]
  t.regex(
    log?.key ?? '',
    /^audit\/logs\/AWSLogs\/\d{12}\/CloudTrail\/us-east-1\/2026\/01\/01\/\d{12}_CloudTrail_us-east-1_20260101T0000Z_\w{16}\.json\.gz$/,
  )
  t.like(log?.input, { ServerSideEncryption: 'aws:kms', SSEKMSKeyId: 'arn:key', ACL: 'bucket-owner-full-control' })
  t.like(digest?.input, { ServerSideEncryption: 'AES256' })
})

for (const [what, operation, input, code] of [
  ['a short name', 'CreateTrail', { ...TRAIL, Name: 'a' }, 'InvalidTrailNameException'],
  ['a name with a blank', 'CreateTrail', { ...TRAIL, Name: 'my trail' }, 'InvalidTrailNameException'],
  [
    'a bucket in capitals',
    'CreateTrail',
    { ...TRAIL, Name: 'other', S3BucketName: 'LOGS' },
    'InvalidS3BucketNameException',
  ],
  [
    'a prefix that ends with a slash',
    'CreateTrail',
    { ...TRAIL, Name: 'other', S3KeyPrefix: 'a/' },
    'InvalidS3PrefixException',
  ],
  ['a second trail of the name', 'CreateTrail', TRAIL, 'TrailAlreadyExistsException'],
  ['an unknown trail', 'StartLogging', { Name: 'other' }, 'TrailNotFoundException'],
  ['an ARN that is none', 'GetTrail', { Name: 'arn:aws:s3:::logs' }, 'CloudTrailARNInvalidException'],
  ['no selectors', 'PutEventSelectors', { TrailName: 'audit' }, 'InvalidEventSelectorsException'],
] as const) {
  test(`${operation} refuses ${what} as AWS does`, async (t) => {
    const lab = await logging(t)
    t.is(await lab.ask(operation, input), code)
  })
}

test('a multi-Region trail is visible in other Regions, but only its home Region can change it', async (t) => {
  const lab = await logging(t, { ...TRAIL, IsMultiRegionTrail: true })
  const abroad = { ...alice, accountRegion: { ...alice.accountRegion, region: 'eu-west-1' } }
  t.is(await lab.ask('StopLogging', { Name: ARN }, abroad), 'InvalidHomeRegionException')
  t.like(await lab.ask('DescribeTrails', {}, abroad), { trailList: [{ TrailARN: ARN, HomeRegion: 'us-east-1' }] })
  t.deepEqual(await lab.ask('DescribeTrails', { includeShadowTrails: false }, abroad), { trailList: [] })
})

test('IAM conditions receive the tags of the trail and of the request', async (t) => {
  const lab = world()
  await lab.open(true)
  const asks = async (name: string, input: Input) =>
    lab.trail().services[0]!.rows[name]?.asks?.(input, { caller: alice, requestId: 'r' })
  const [made, tags] = [
    { Name: 'one', S3BucketName: 'logs', TagsList: [{ Key: 'a', Value: 'b' }] },
    [{ key: 'a', value: 'b' }],
  ]
  t.like(await asks('CreateTrail', made), [{ requestTags: tags }])
  await lab.ask('CreateTrail', made)
  t.like(await asks('DeleteTrail', { Name: 'one' }), [{ resourceTags: tags }])
  t.like(await asks('RemoveTags', { ResourceId: 'one', TagsList: [{ Key: 'a' }] }), [{ tagKeys: ['a'] }])
  await lab.close()
})
