import * as E from 'fp-ts/lib/Either.js'
import { postDirectly } from '@hsmlab/adapter-node/local'
import type { RunningInstance } from '../ports/instance.ts'

const ANSWER_MILLIS_MAX = 60_000
const VERSION = '2014-10-31'

/** An Authorization header in the AWS CLI's format. The signature is not verified unless IAM is enabled. */
const authorization = (region: string): string =>
  `AWS4-HMAC-SHA256 Credential=000000000000/20260101/${region}/rds/aws4_request, SignedHeaders=host;x-amz-date, Signature=${'0'.repeat(64)}`

/** The text of the first element with this name. */
export const textIn = (xml: string, name: string): string | undefined => new RegExp(`<${name}>([^<]*)</`).exec(xml)?.[1]

/** Calls RDS with the AWS query protocol. */
export const rdsClient =
  (endpoint: string, region: string): RunningInstance['rds'] =>
  async (operation, input) => {
    try {
      const headers = { authorization: authorization(region), 'content-type': 'application/x-www-form-urlencoded' }
      const body = new URLSearchParams({ Action: operation, Version: VERSION, ...input }).toString()
      const { status, text: xml } = await postDirectly(endpoint, headers, body, ANSWER_MILLIS_MAX)
      if (status === 200) return E.right(xml)
      const code = textIn(xml, 'Code') ?? `HTTP ${status}`
      return E.left({ code, message: textIn(xml, 'Message') ?? code })
    } catch (cause) {
      return E.left({ code: 'NoAnswer', message: cause instanceof Error ? cause.message : 'no answer' })
    }
  }
