import type { Operation } from '@hsmlab/aws-front'
import type { Operations } from './model.ts'

type Row<Of extends keyof Operations> = Operation<Operations[Of]['input'], Operations[Of]['output']>
export type DirectRows<Of extends keyof Operations> = Readonly<{ [Each in Of]: Row<Each> }>

/** Actions of the EBS direct APIs have the prefix `ebs:`, as in `ebs:PutSnapshotBlock`. Tagging remains an EC2 action. */
export const ofEbs = <Asked extends Readonly<{ action: string }>>(ask: Asked): Asked => ({
  ...ask,
  action: ask.action === 'ec2:CreateTags' ? ask.action : ask.action.replace('ec2:', 'ebs:'),
})
