import { type Outcome, requestId } from '@hsmlab/aws-front'
import { DAY_MICROS } from '@hsmlab/base'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { partitionOf } from '@hsmlab/policy'
import { keyCreated } from '../keys/create-key.ts'
import { aliasArn } from '../keys/find-key.ts'
import { change, decided, type Kms } from '../kms.ts'
import { drawMaterial } from '../material/draw-material.ts'
import { aliasPointed } from './alias-pointed.ts'

/** The service that uses a key, where it differs from the name in the alias. */
const USERS: Readonly<Record<string, string>> = { ebs: 'ec2' }

/** Only the key's service may use the key. The account may read its metadata ("Viewing key policies of AWS managed keys"). */
const policyOf = ({ account, region }: AccountRegion, service: string): string =>
  JSON.stringify({
    Version: '2012-10-17',
    Id: `auto-${service}`,
    Statement: [
      {
        Sid: `Allow access through ${service} for all principals in the account that are authorized to use it`,
        Effect: 'Allow',
        Principal: { AWS: '*' },
        Action: [
          'kms:Encrypt',
          'kms:Decrypt',
          'kms:ReEncrypt*',
          'kms:GenerateDataKey*',
          'kms:CreateGrant',
          'kms:DescribeKey',
        ],
        Resource: '*',
        Condition: {
          StringEquals: {
            'kms:CallerAccount': account,
            'kms:ViaService': `${USERS[service] ?? service}.${region}.amazonaws.com`,
          },
        },
      },
      {
        Sid: 'Allow direct access to key metadata to the account',
        Effect: 'Allow',
        Principal: { AWS: `arn:${partitionOf(region)}:iam::${account}:root` },
        Action: ['kms:Describe*', 'kms:Get*', 'kms:List*', 'kms:RevokeGrant'],
        Resource: '*',
      },
    ],
  })

const YEAR_MICROS = 365 * DAY_MICROS

/** Creates the AWS managed key of a service when its alias is first used. The key is rotated every year. */
export const makeManagedKey = async (kms: Kms, accountRegion: AccountRegion, name: string): Promise<Outcome<void>> => {
  const { account, region } = accountRegion
  const service = name.slice('alias/aws/'.length)
  const keyId = requestId(kms.env.random)
  const material = kms.materials.seal({ account, keyId }, await drawMaterial(kms.env, 'SYMMETRIC_DEFAULT'))
  const created = keyCreated(accountRegion, {
    keyId,
    spec: 'SYMMETRIC_DEFAULT',
    usage: 'ENCRYPT_DECRYPT',
    origin: 'AWS_KMS',
    manager: 'AWS',
    description: `Default key that protects my ${service} data when no other key is defined`,
    policy: policyOf({ account, region }, service),
    tags: [],
    materials: [material],
  })
  const { arn } = created
  const rotation = { type: 'KeyRotationEnabled', arn, days: 365, nextAt: kms.now() + YEAR_MICROS } as const
  return change(kms, ({ aliases }) =>
    // Concurrent first uses must create only one key.
    decided(
      aliases.has(aliasArn(accountRegion, name)) ? [] : [created, rotation, aliasPointed(accountRegion, name, arn)],
      undefined,
    ),
  )
}
