export const ACCOUNT = '111122223333'
export const ADMIN = { accessKeyId: 'AKIAADMIN00000000001', secretAccessKey: 'the secret of the administrator' }
export const READER = { accessKeyId: 'AKIAREADER0000000001', secretAccessKey: 'the secret of the reader' }
export const COMMUTER = { accessKeyId: 'AKIACOMMUTER00000001', secretAccessKey: 'the secret of the commuter' }

const administrator = {
  accessKeys: [ADMIN],
  policies: [
    {
      Version: '2012-10-17',
      Statement: { Effect: 'Allow', Action: ['cloudhsm:*', 'ec2:*', 'iam:CreateServiceLinkedRole'], Resource: '*' },
    },
    {
      Version: '2012-10-17',
      Statement: {
        Sid: 'ProductionStays',
        Effect: 'Deny',
        Action: 'cloudhsm:DeleteCluster',
        Resource: `arn:aws:cloudhsm:*:${ACCOUNT}:cluster/*`,
        Condition: { StringEquals: { 'aws:ResourceTag/stage': 'production' } },
      },
    },
  ],
}
const reader = {
  accessKeys: [READER],
  policies: [
    {
      Statement: {
        Effect: 'Allow',
        Action: 'cloudhsm:Describe*',
        Resource: '*',
        Condition: {
          StringLike: { 'aws:RequestedRegion': 'us-*' },
          IpAddress: { 'aws:SourceIp': ['127.0.0.0/8', '::1/128'] },
          DateGreaterThan: { 'aws:CurrentTime': '2026-01-01T00:00:00Z' },
        },
      },
    },
  ],
}
/** This user may do everything, but only from an address range that excludes this machine. */
const commuter = {
  accessKeys: [COMMUTER],
  policies: [
    {
      Statement: {
        Effect: 'Allow',
        Action: '*',
        Resource: '*',
        Condition: { IpAddress: { 'aws:SourceIp': ['203.0.113.0/24', '2001:db8::/32'] } },
      },
    },
  ],
}
export const file = JSON.stringify({ accounts: { [ACCOUNT]: { users: { administrator, reader, commuter } } } })
