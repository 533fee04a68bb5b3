import test from 'ava'
import { seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { watchCalls } from '../src/index.ts'
import { faultsOf } from './support/faulty-services.ts'

const asked = (...faults: ReadonlyArray<object>) => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => setImmediate(resolve)) })
  const aws = watchCalls('aws', { clock, random: seededRandom(1) })
  aws.set(faultsOf(...faults))
  const faultFor = async (action: string) => {
    const { before } = aws.watch.begin(action)
    await before?.wait()
    return before?.error
  }
  return { clock, faultFor }
}

test("a fault without a status uses the service's default", async (t) => {
  const { faultFor } = asked({ fault: 'aws', action: 'kms:Decrypt', error: 'KMSInternalException' })
  t.like(await faultFor('kms:Decrypt'), { code: 'KMSInternalException', status: undefined })
  t.is(await faultFor('kms:Verify'), undefined)
})

for (const [action, called] of [
  ['*', ['kms:Decrypt', 'kms:DescribeKey', 'ec2:DescribeVpcs']],
  ['KMS:*', ['kms:Decrypt', 'kms:DescribeKey']],
  ['*:Describe*', ['kms:DescribeKey', 'ec2:DescribeVpcs']],
  ['kms:decrypt', ['kms:Decrypt']],
] as const) {
  test(`${action} matches the actions ${called.join(', ')}`, async (t) => {
    const { faultFor } = asked({ fault: 'aws', action, error: 'ThrottlingException' })
    const actions = ['kms:Decrypt', 'kms:DescribeKey', 'ec2:DescribeVpcs']
    const failed = await Promise.all(actions.map(async (each) => ((await faultFor(each)) === undefined ? [] : [each])))
    t.deepEqual(failed.flat(), [...called])
  })
}

test('a rate affects that share of the calls', async (t) => {
  const { faultFor } = asked({ fault: 'aws', action: 'kms:Decrypt', error: 'ThrottlingException', rate: '20%' })
  let failed = 0
  for (let i = 0; i < 1000; i += 1) if ((await faultFor('kms:Decrypt')) !== undefined) failed += 1
  t.true(failed > 150 && failed < 250, `${failed} of 1000`)
})

test('a slow call waits, and then runs or fails', async (t) => {
  const { clock, faultFor } = asked(
    { fault: 'aws', action: 'kms:*', latency: '200ms' },
    { fault: 'aws', action: 'kms:Sign', latency: '1s', error: 'ThrottlingException' },
  )
  const answers: string[] = []
  const call = async (action: string): Promise<void> => {
    const error = await faultFor(action)
    answers.push(error?.code ?? 'runs')
  }
  const calls = [call('kms:Decrypt'), call('kms:Sign')]
  await clock.advance(199)
  t.deepEqual(answers, [])
  await clock.advance(1)
  t.deepEqual(answers, ['runs'])
  await clock.advance(1000)
  t.deepEqual(answers, ['runs', 'ThrottlingException'])
  await Promise.all(calls)
})

const watchingAws = (fault: object) => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => setImmediate(resolve)) })
  const calls = watchCalls('aws', { clock, random: seededRandom(1) })
  calls.set(faultsOf({ fault: 'aws', ...fault }))
  return { ...calls, clock }
}

for (const [choice, expected] of [
  [{ action: 's3:PutObject' }, 'xx.'],
  [{ action: 's3:PutObject', nth: 1 }, '.x.'],
  [{ action: 's3:ListBucket', nth: 1 }, '..x'],
  [{ action: 's3:*', nth: 2 }, '.x.'],
] as const) {
  test(`${JSON.stringify(choice)} affects ${expected} of UploadPart, PutObject and ListObjectsV2`, (t) => {
    const { watch } = watchingAws({ ...choice, error: 'SlowDown' })
    const names = ['s3:UploadPart', 's3:PutObject', 's3:ListObjectsV2']
    t.is(names.map((name) => (watch.begin(name).before === undefined ? '.' : 'x')).join(''), expected)
  })
}

for (const ending of ['its reads', 'its time', 'healing']) {
  test(`a hidden change becomes visible after ${ending}`, async (t) => {
    const { watch, set, clock } = watchingAws({ action: 'kms:*', stale: '2s', reads: 2 })
    const read = (): boolean => watch.begin('kms:Encrypt').stale?.hidden[0]?.see() ?? false
    t.is(watch.begin('kms:Encrypt').stale, undefined)
    watch.begin('kms:CreateKey').stale?.hide?.('change')
    t.true(read())
    if (ending === 'its reads') t.true(read())
    if (ending === 'its time') await clock.advance(2000)
    if (ending === 'healing') set(faultsOf())
    t.false(read())
  })
}
