import { CLOUDTRAIL } from '@hsmlab/aws-cloudtrail'
import { CLOUDWATCH, LOG_GROUPS } from '@hsmlab/aws-cloudwatch'
import { DATABASES } from '@hsmlab/aws-databases'
import { EBS } from '@hsmlab/aws-ec2'
import { IAM } from '@hsmlab/aws-identity'
import type { RunningService, ServiceDefinition } from '@hsmlab/aws-kit'
import { KMS } from '@hsmlab/aws-kms'
import { S3 } from '@hsmlab/aws-s3'

/**
 * The only list of the Region's services that have their own log. They are opened in this order and closed in reverse, so a service must
 * come after the services that it calls.
 */
export const SERVICES = [KMS, S3, EBS, CLOUDTRAIL, DATABASES, IAM, LOG_GROUPS, CLOUDWATCH] as const

export type ListedService = (typeof SERVICES)[number]

/** A service definition with its type parameters erased. */
export type AnyService = ServiceDefinition<unknown, unknown, unknown, RunningService>

export const ANY_SERVICES = SERVICES as unknown as ReadonlyArray<AnyService>

export const serviceNamed = (log: string): AnyService | undefined => ANY_SERVICES.find(({ name }) => name === log)

export { REGION_LOGS } from './log-names.ts'
