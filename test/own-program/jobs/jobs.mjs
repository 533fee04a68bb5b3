// Small programs for the search, each correct or with one bug. The argument names the one to run.
import { randomUUID } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { KMS } from '@aws-sdk/client-kms'
import { S3 } from '@aws-sdk/client-s3'

const LEASE_MILLIS = 6000
const NAMES = ['alice', 'bob']

if (!process.env.AWS_ENDPOINT_URL) throw new Error('AWS_ENDPOINT_URL is not set')
const [s3, kms] = [new S3(), new KMS()]
const file = join(process.env.HSMLAB_DATA, 'secret.json')

const unless = (name, fallback) => (error) => {
  if (error.name !== name) throw error
  return fallback
}
const read = async (Key) => {
  const { Body, ETag } = await s3.getObject({ Bucket: 'vault', Key })
  return { text: await Body.transformToString(), ETag }
}
const get = async (name) => (await read(name).catch(unless('NoSuchKey')))?.text
/** Resolves to false if a condition does not hold. */
const put = (Key, Body, more) =>
  s3.putObject({ Bucket: 'vault', Key, Body, ...more }).then(() => true, unless('PreconditionFailed', false))

const encryptedUnder = (SSEKMSKeyId) => ({ ServerSideEncryption: 'aws:kms', SSEKMSKeyId })
const sealed = ({ CiphertextBlob }) => JSON.stringify({ secret: Buffer.from(CiphertextBlob).toString('base64') })
const blobOf = (text) => ({ CiphertextBlob: Buffer.from(JSON.parse(text).secret, 'base64') })
const newDataKey = async () =>
  sealed(await kms.generateDataKeyWithoutPlaintext({ KeyId: 'alias/old', KeySpec: 'AES_256' }))

const moved = async (text) => sealed(await kms.reEncrypt({ ...blobOf(text), DestinationKeyId: 'alias/new' }))
const move = async (name) => put(name, await moved(await get(name)))
const retireOldKey = async () => {
  const { KeyMetadata } = await kms.describeKey({ KeyId: 'alias/old' })
  await kms.scheduleKeyDeletion({ KeyId: KeyMetadata.KeyId }).catch(unless('KMSInvalidStateException'))
}

/** The lease is measured with the program's own clock. */
const takeLease = async () => {
  const own = JSON.stringify({ until: Date.now() + LEASE_MILLIS, owner: randomUUID() })
  if (await put('lease', own, { IfNoneMatch: '*' })) return true
  const { text, ETag } = await read('lease')
  return text === own || (JSON.parse(text).until < Date.now() && put('lease', own, { IfMatch: ETag }))
}

/** The SDK assumes the role of the profile, and does so again before the session expires. */
const workerClient = () => new KMS({ profile: 'worker' })
const drawTwice = async (client) => {
  for (const NumberOfBytes of [8, 16]) await client.generateRandom({ NumberOfBytes })
}

/** Moves a record to a new key of the key store, and disables the key of the previous run. */
const rotateNightly = async (onError) => {
  const retried = (call) => call().catch(() => sleep(500).then(call))
  const { CustomKeyStoreId } = (await kms.describeKey({ KeyId: 'alias/hsmlab' })).KeyMetadata
  const { KeyId } = (await kms.createKey()).KeyMetadata
  const previous = await get('current')
  const secret = () => kms.generateRandom({ CustomKeyStoreId, NumberOfBytes: 16 })
  const store = async ({ Plaintext }) => put('alice', sealed(await kms.encrypt({ KeyId, Plaintext })))
  await (onError ? secret() : retried(secret)).then(store, onError)
  await put('current', KeyId)
  if (previous) await kms.disableKey({ KeyId: previous })
}

const JOBS = {
  nightly: () => rotateNightly(),
  'nightly-ignoring-errors': () => rotateNightly(console.error),
  'first-start-racing': async () => {
    if ((await get('key')) === undefined) await put('key', await newDataKey())
    await kms.decrypt(blobOf(await get('key')))
  },
  'first-start-conditional': async () => {
    if ((await get('key')) === undefined) await put('key', await newDataKey(), { IfNoneMatch: '*' })
    await kms.decrypt(blobOf(await get('key')))
  },
  'first-start-with-lease': async () => {
    if ((await get('key')) !== undefined) return
    if (!(await takeLease())) throw new Error('another run has the lease')
    await put('key', await newDataKey(), { IfNoneMatch: '*' })
  },
  'store-secrets': async () => {
    for (const name of NAMES) await put(name, await newDataKey())
  },
  rotate: async () => {
    await Promise.all(NAMES.map(move))
    await retireOldKey()
    await put(`reports/${randomUUID()}`, 'rotated')
  },
  'rotate-ignoring-errors': async () => {
    await Promise.allSettled(NAMES.map(move))
    await retireOldKey()
  },
  'store-record': async () => {
    writeFileSync(file, 'a record')
    await put('record', 'a record', encryptedUnder('alias/old'))
    await put('release', 'always the same', { ...encryptedUnder('alias/new'), ChecksumAlgorithm: 'SHA256' })
  },
  'move-record': async () => {
    const upload = () => put('release', 'always the same', encryptedUnder('alias/new'))
    await s3.headObject({ Bucket: 'vault', Key: 'release' }).catch(upload)
    const copy = { Bucket: 'vault', Key: 'record', CopySource: 'vault/record', ...encryptedUnder('alias/new') }
    if (readFileSync(file, 'utf8') === 'a record') await s3.copyObject(copy).catch(console.error)
    await retireOldKey()
  },
  'store-file': async () => writeFileSync(file, await newDataKey()),
  'rotate-file-ignoring-errors': async () => {
    await moved(readFileSync(file, 'utf8')).then((text) => writeFileSync(file, text), console.error)
    await retireOldKey()
  },
  'random-renewing': () => drawTwice(workerClient()),
  'random-once': async () => {
    const credentials = { ...(await workerClient().config.credentials()), expiration: undefined }
    await drawTwice(new KMS({ credentials }))
  },
}

await JOBS[process.argv[2]]()
