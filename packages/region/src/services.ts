import { CLOUDTRAIL } from '@hsmlab/aws-cloudtrail'
import { CLOUDWATCH, LOG_GROUPS } from '@hsmlab/aws-cloudwatch'
import { DATABASES } from '@hsmlab/aws-databases'
import { EBS } from '@hsmlab/aws-ec2'
import { IAM } from '@hsmlab/aws-identity'
import type { RunningService, ServiceDefinition } from '@hsmlab/aws-kit'
import { KMS } from '@hsmlab/aws-kms'
import { S3 } from '@hsmlab/aws-s3'

/**
 * The Region's services with a log of their own. Everything else that knows all of them reads this list. They are opened in its
 * order, and closed in the opposite one: a service stands after those that it calls.
 */
export const SERVICES = [KMS, S3, EBS, CLOUDTRAIL, DATABASES, IAM, LOG_GROUPS, CLOUDWATCH] as const

export type ListedService = (typeof SERVICES)[number]

/** A service whose types do not matter. */
export type AnyService = ServiceDefinition<unknown, unknown, unknown, RunningService>

export const ANY_SERVICES = SERVICES as unknown as ReadonlyArray<AnyService>

export const serviceNamed = (log: string): AnyService | undefined => ANY_SERVICES.find(({ name }) => name === log)

/** The names of all logs of the Region. Each has a folder of its name in the data folder. */
export const REGION_LOGS: ReadonlyArray<string> = SERVICES.flatMap(({ name, otherLogs = [] }) => [name, ...otherLogs])
