import type { UnsupportedMembers } from '@hsmlab/aws-front'
import { awsModels } from '@hsmlab/instance'
import { S3_EVENT_NAMES } from '../../../packages/aws/cloudtrail/src/record/event-names.ts'
import { UNSUPPORTED as OF_CLOUDTRAIL } from '../../../packages/aws/cloudtrail/src/unsupported.ts'
import { LOGS_OPTIONS } from '../../../packages/aws/cloudwatch/src/logs/service.ts'
import { UNSUPPORTED as OF_CLOUDWATCH } from '../../../packages/aws/cloudwatch/src/unsupported.ts'
import { UNSUPPORTED as OF_RDS } from '../../../packages/aws/databases/src/rds/unsupported.ts'
import { imagesIn } from '../../../packages/aws/ec2/src/ebs/images/catalog.ts'
import { UNSUPPORTED as OF_RAM } from '../../../packages/aws/ec2/src/ram/service.ts'
import { UNSUPPORTED as OF_EC2 } from '../../../packages/aws/ec2/src/unsupported.ts'
import { UNSUPPORTED as OF_STS } from '../../../packages/aws/identity/src/sts/service.ts'
import { UNSUPPORTED as OF_KMS } from '../../../packages/aws/kms/src/unsupported.ts'
import { UNSUPPORTED as OF_S3 } from '../../../packages/aws/s3/src/unsupported.ts'
import { memberListsOf, namesIn } from '../../aws-api/models/member-lists.ts'
import { markdownTable } from '../markdown.ts'

/** By service id. */
const UNSUPPORTED: Readonly<Record<string, UnsupportedMembers>> = {
  CloudTrail: OF_CLOUDTRAIL,
  CloudWatch: OF_CLOUDWATCH,
  'CloudWatch Logs': LOGS_OPTIONS.unsupported,
  EC2: OF_EC2,
  KMS: OF_KMS,
  RAM: OF_RAM,
  RDS: OF_RDS,
  S3: OF_S3,
  STS: OF_STS,
}

const models = new Map((await awsModels()).map((model) => [model.serviceId, model]))

const refusedRows = (): ReadonlyArray<ReadonlyArray<string>> =>
  [...models].flatMap(([id, model]) => {
    const { refusedByOperation = {} } = memberListsOf(model)
    const refused = [
      ...Object.entries(UNSUPPORTED[id]?.members ?? {}).map(([place, members = {}]) => ({
        place,
        names: Object.keys(members),
      })),
      ...Object.keys(refusedByOperation).map((place) => ({ place, names: namesIn(refusedByOperation, place) })),
    ]
    return refused.map(({ place, names }) => [id, place, names.map((name) => `\`${name}\``).join(', ')])
  })

const imageRows = (): ReadonlyArray<ReadonlyArray<string>> =>
  imagesIn('us-east-1').map(({ name, owner, rootDevice }) => [
    `\`${name.replace('%', '*')}\``,
    owner,
    `\`${rootDevice}\``,
  ])

export default (): string => `# AWS: refused members, images and event names

These lists belong to [AWS services](../aws/README.md).

## Refused request members

The error message names the missing feature. A type is a structure or enumeration of AWS's API model.

${markdownTable(['Service', 'Operation or type', 'Members or values'], refusedRows())}

## EC2 images

The owner \`amazon\` matches all of them.

${markdownTable(['Name', 'Owner', 'Root device'], imageRows())}

## CloudTrail's names of S3 events

${markdownTable(['Operation', 'Event'], [...S3_EVENT_NAMES])}`
