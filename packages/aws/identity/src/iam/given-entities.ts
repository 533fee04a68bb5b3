import { type Iam, readTimestamp, type Sessions } from '@hsmlab/aws-front'
import { awsPolicies } from './aws-policies.ts'
import { type Entity, type EntityName, newEntity } from './state/state.ts'

/** The account of AWS managed policies, as their ARNs spell it. */
export const AWS = 'aws'

/** The maximum that STS allows. Roles of the IAM file have no lower limit. */
const SESSION_SECONDS_MAX = 43_200

type UniqueId = Sessions['uniqueId']

const bare = (name: EntityName, id: string): Entity =>
  newEntity({
    ...name,
    id,
    path: '/',
    createdAt: 0,
    tags: [],
    description: '',
    document: '',
    boundary: '',
    maxSessionSeconds: SESSION_SECONDS_MAX,
  })

const microsOf = (date: string): number => readTimestamp(date) ?? 0

export const awsEntities = (uniqueId: UniqueId): ReadonlyArray<Entity> =>
  awsPolicies().map(({ name, path, version, created, updated, document }) => {
    const number = Number(version.slice(1))
    return {
      ...bare({ account: AWS, kind: 'policy', name }, uniqueId('ANPA', name)),
      path,
      createdAt: microsOf(created),
      versions: [{ number, document: JSON.stringify(document), createdAt: microsOf(updated) }],
      defaultVersion: number,
    }
  })

/** The effective trust policy of a role that has none: it trusts every account, so the caller's own policies decide. */
const trustIn = ({ people }: Iam): string => {
  const roots = people.filter(({ kind }) => kind === 'root').map(({ account }) => `arn:aws:iam::${account}:root`)
  const Action = ['sts:AssumeRole', 'sts:SetSourceIdentity', 'sts:TagSession']
  return JSON.stringify({ Version: '2012-10-17', Statement: [{ Effect: 'Allow', Principal: { AWS: roots }, Action }] })
}

/** The users and roles of the IAM file, as the API shows them. */
export const fileEntities = (file: Iam, uniqueId: UniqueId): ReadonlyArray<Entity> =>
  file.people.flatMap((person): ReadonlyArray<Entity> => {
    const { account, kind, name, tags = [], documents = [] } = person
    if (kind === 'root') return []
    const id = uniqueId(kind === 'role' ? 'AROA' : 'AIDA', `arn:aws:iam::${account}:${kind}/${name}`)
    const keys = [...file.values()].filter(({ principal }) => principal === person)
    return [
      {
        ...bare({ account, kind, name }, id),
        tags,
        inline: documents.map((document, i) => ({ name: `policy-${i + 1}`, document })),
        trustPolicy: kind === 'role' ? (person.trustPolicy ?? trustIn(file)) : '',
        keys: keys.map(({ accessKeyId }) => ({ accessKeyId, isActive: true, createdAt: 0 })),
        isOfFile: true,
      },
    ]
  })
