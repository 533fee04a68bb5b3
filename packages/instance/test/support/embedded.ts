import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { inventory } from '@hsmlab/audit'
import { memoryLogger } from '@hsmlab/ports/memory'
import type { EmbeddedOptions } from '../../src/embedded-services.ts'
import { readFixtures } from '../../src/fixtures/fixtures-file.ts'
import { type EmbeddedInstance, startEmbedded } from '../../src/start-embedded.ts'
import { right } from './results.ts'

/** Starts an instance in this process, by default without a cluster. It stops when the test ends. */
export const start = async (t: ExecutionContext, dataDirectory: string, options: Partial<EmbeddedOptions> = {}) => {
  const started = await startEmbedded({
    dataDirectory,
    port: 0,
    empty: true,
    logger: memoryLogger(),
    version: '1.0.0',
    ...options,
  })
  if (E.isRight(started)) t.teardown(started.right.stop)
  return started
}

export const withFixtures = (file: object) => ({ fixtures: right(readFixtures(JSON.stringify(file), 'fixtures.json')) })

/** An instance without IAM reads the account and the Region from a signature, and does not verify it. */
const AUTHORIZATION = `AWS4-HMAC-SHA256 Credential=000000000000/20260101/us-east-1/kms/aws4_request, SignedHeaders=host, Signature=${'0'.repeat(64)}`

export const createKmsKey = async ({ instance }: EmbeddedInstance): Promise<void> => {
  const headers = {
    authorization: AUTHORIZATION,
    'x-amz-date': '20260101T000000Z',
    'x-amz-target': 'TrentService.CreateKey',
    'content-type': 'application/x-amz-json-1.1',
    connection: 'close',
  }
  const response = await fetch(instance.endpoint, { method: 'POST', headers, body: '{}' })
  const text = await response.text()
  if (!response.ok) throw new Error(text)
}

export const countKeys = async (root: string): Promise<number> => right(await inventory(root)).keys.length
