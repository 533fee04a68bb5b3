import type { Credentials } from '@hsmlab/aws-front'
import type { Credentials as AwsCredentials } from './model.ts'

export const HOUR = 3600

/** Temporary credentials in the format of the API. */
export const describeCredentials = (credentials: Credentials): AwsCredentials => ({
  AccessKeyId: credentials.accessKeyId,
  SecretAccessKey: credentials.secretAccessKey,
  SessionToken: credentials.sessionToken,
  Expiration: credentials.expiresAtMicros,
})
