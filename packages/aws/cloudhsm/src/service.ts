import { type Call, type Operation, type Service, service, type Shape, shapeOf } from '@hsmlab/aws-front'
import type { Controller } from '@hsmlab/controller'
import { asksOf } from './asks.ts'
import * as backups from './backup-operations.ts'
import * as clusters from './cluster-operations.ts'
import { describeBackups } from './describe-backups.ts'
import { MODEL, type Operations } from './model.ts'
import { modifyCluster } from './modify-cluster.ts'
import type { OperationHandler } from './outcome.ts'
import * as tags from './tag-operations.ts'

/** Users paste private keys into these fields by mistake, so no message echoes their values. */
const CERTIFICATES = ['SignedCert', 'TrustAnchor'] as const

const TEXT = { type: 'string' } as const

/** The model's patterns for ARNs leave out China's partition. */
const withChina = (name: string): Shape => {
  const shape = shapeOf(MODEL, name)
  return { ...shape, pattern: shape.pattern?.replace('(us-gov)', '(us-gov|cn)') ?? '' }
}

/** The operations check the model's tag pattern themselves, because a violation must raise CloudHsmTagException. */
const SHAPES: typeof MODEL.shapes = {
  ...MODEL.shapes,
  BackupArn: withChina('BackupArn'),
  CloudHsmArn: withChina('CloudHsmArn'),
  TagKey: { ...TEXT, min: 1, max: 128 },
  TagValue: { ...TEXT, max: 256 },
  BackupRetentionValue: { ...TEXT, min: 1, max: 3, pattern: '[0-9]+', takesNumbers: true },
}

/** The AWS CloudHSM V2 API in front of a controller. */
export const cloudhsm = (controller: Controller): Service => {
  const row = <Name extends keyof Operations>(
    name: Name,
    run: OperationHandler<Name>,
  ): Operation<Operations[Name]['input'], Operations[Name]['output']> => ({
    asks: (input, { caller }: Call) => asksOf(controller, caller.accountRegion, name, input),
    run: (input, { caller }) => run(controller, caller.accountRegion, input),
  })
  return service<Operations>(
    { ...MODEL, shapes: SHAPES },
    {
      CopyBackupToRegion: row('CopyBackupToRegion', backups.copyBackupToRegion),
      CreateCluster: {
        ...row('CreateCluster', clusters.createCluster),
        about: (_, output) => ({ clusterId: output?.Cluster?.ClusterId }),
      },
      CreateHsm: {
        ...row('CreateHsm', clusters.createHsm),
        about: ({ ClusterId }, output) => ({ clusterId: ClusterId, hsmId: output?.Hsm?.HsmId }),
      },
      DeleteBackup: row('DeleteBackup', backups.deleteBackup),
      DeleteCluster: {
        ...row('DeleteCluster', clusters.deleteCluster),
        about: ({ ClusterId }) => ({ clusterId: ClusterId }),
      },
      DeleteHsm: {
        ...row('DeleteHsm', clusters.deleteHsm),
        about: ({ ClusterId }, output) => ({ clusterId: ClusterId, hsmId: output?.HsmId }),
      },
      DeleteResourcePolicy: row('DeleteResourcePolicy', backups.deleteResourcePolicy),
      DescribeBackups: row('DescribeBackups', describeBackups),
      DescribeClusters: row('DescribeClusters', clusters.describeClusters),
      GetResourcePolicy: row('GetResourcePolicy', backups.getResourcePolicy),
      InitializeCluster: {
        ...row('InitializeCluster', clusters.initializeCluster),
        hides: CERTIFICATES,
        about: ({ ClusterId }) => ({ clusterId: ClusterId }),
      },
      ListTags: row('ListTags', tags.listTags),
      ModifyBackupAttributes: row('ModifyBackupAttributes', backups.modifyBackupAttributes),
      ModifyCluster: {
        ...row('ModifyCluster', modifyCluster),
        about: ({ ClusterId }) => ({ clusterId: ClusterId }),
      },
      PutResourcePolicy: row('PutResourcePolicy', backups.putResourcePolicy),
      RestoreBackup: row('RestoreBackup', backups.restoreBackup),
      TagResource: row('TagResource', tags.tagResource),
      UntagResource: row('UntagResource', tags.untagResource),
    },
    { invalid: 'CloudHsmInvalidRequestException', denied: 'CloudHsmAccessDeniedException' },
  )
}
