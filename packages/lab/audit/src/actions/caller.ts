import type { TrailRecord } from '@hsmlab/aws-cloudtrail'
import type { Action } from './action.ts'

export const textIn = (members: TrailRecord['userIdentity'] | null, name: string): string | undefined => {
  const value = members?.[name]
  return typeof value === 'string' ? value : undefined
}

/** The caller, and the service that called KMS on the caller's behalf. */
export const callerOf = ({ userIdentity }: Pick<TrailRecord, 'userIdentity'>): Pick<Action, 'by' | 'through'> => {
  const [arn, service] = [textIn(userIdentity, 'arn'), textIn(userIdentity, 'invokedBy')]
  return { by: arn ?? service ?? '', through: service === undefined || service === 'AWS Internal' ? 'KMS' : service }
}
