import type { TrailRecord } from '@hsmlab/aws-cloudtrail'
import { policyPrincipals } from '@hsmlab/domain/cluster'

/** The text or the texts at a path in the members of an event. */
const textsAt = (value: unknown, ...[name, ...rest]: ReadonlyArray<string>): ReadonlyArray<string> => {
  if (name === undefined) return [value].flat().filter((each) => typeof each === 'string')
  return typeof value === 'object' && value !== null ? textsAt((value as Record<string, unknown>)[name], ...rest) : []
}

/** `arn` names the share of AWS RAM, or the backup that got a resource policy. */
type Sharing = Readonly<{ arn: string; resources: ReadonlyArray<string>; principals: ReadonlyArray<string> }>

const operationOf = ({ eventSource, eventName }: TrailRecord): string => `${eventSource.split('.')[0]}:${eventName}`

const ramShareOf = ({ requestParameters: request, responseElements: response }: TrailRecord): Sharing => ({
  arn: textsAt(request, 'resourceShareArn')[0] ?? textsAt(response, 'resourceShare', 'resourceShareArn')[0] ?? '',
  resources: textsAt(request, 'resourceArns'),
  principals: textsAt(request, 'principals'),
})

/** `undefined` unless the call gives other accounts access through AWS RAM or the policy of a backup. */
export const sharingOf = (record: TrailRecord): Sharing | undefined => {
  const operation = operationOf(record)
  if (operation === 'ram:CreateResourceShare' || operation === 'ram:AssociateResourceShare') return ramShareOf(record)
  if (operation !== 'cloudhsm:PutResourcePolicy') return undefined
  const [arn = '', policy] = ['resourceArn', 'policy'].map((name) => textsAt(record.requestParameters, name)[0])
  return { arn, resources: [arn], principals: policyPrincipals({ policy }) }
}

const after = (word: string, texts: ReadonlyArray<string>): ReadonlyArray<string> =>
  texts.length === 0 ? [] : [word, texts.join(', ')]

const sharingText = ({ arn, resources, principals }: Sharing): ReadonlyArray<string> => [
  arn,
  ...after(
    'of',
    resources.filter((each) => each !== arn),
  ),
  ...after('for', principals),
]

/** The words that say where a call has put keys, or who may reach them now. Empty for all other calls. */
export const destinationOf = (record: TrailRecord): ReadonlyArray<string> => {
  const { requestParameters: request, responseElements: response } = record
  const sharing = sharingOf(record)
  if (sharing !== undefined) return sharingText(sharing)
  switch (operationOf(record)) {
    case 'ram:DisassociateResourceShare':
      return sharingText(ramShareOf(record))
    case 'cloudhsm:CopyBackupToRegion':
      return [...textsAt(request, 'backupId'), ...after('to', textsAt(request, 'destinationRegion'))]
    case 'cloudhsm:CreateCluster':
      return [...textsAt(response, 'cluster', 'clusterId'), ...after('from', textsAt(request, 'sourceBackupId'))]
    case 'cloudhsm:CreateHsm':
      return [...textsAt(request, 'clusterId'), ...textsAt(response, 'hsm', 'hsmId')]
    case 'cloudhsm:DeleteHsm':
      return [...textsAt(request, 'clusterId'), ...textsAt(response ?? request, 'hsmId')]
    default:
      return []
  }
}
