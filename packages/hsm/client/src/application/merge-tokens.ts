import { isKeyService } from '@hsmlab/domain/hsm'
import type { TokenView } from '@hsmlab/protocol'
import type { ClusterToken } from '../quorum-api.ts'

const least = (values: ReadonlyArray<number>): number => Math.min(...values)

const nameOf = ({ username, service, key }: TokenView): string => `${username} ${service} ${key}`

/** Merges the tokens of all HSMs into one list. Tokens of one user and purpose become one entry. */
export const mergeTokens = (lists: ReadonlyArray<ReadonlyArray<TokenView>>): ReadonlyArray<ClusterToken> => {
  const names = new Set(lists.flat().map(nameOf))
  return [...names].flatMap((name): ReadonlyArray<ClusterToken> => {
    const found = lists.map((list) => list.filter((token) => nameOf(token) === name))
    const views = found.flat()
    const [first] = views
    if (first === undefined) return []
    const { username, service, key } = first
    if (isKeyService(service)) return [{ username, service, key, count: least(found.map(({ length }) => length)) }]
    return [
      {
        username,
        service,
        required: first.required,
        approvals: least(views.map(({ approvals }) => approvals)),
        seconds: least(views.map(({ seconds }) => seconds)),
        coverage: found.every(({ length }) => length > 0) ? 'full' : 'inconsistent',
      },
    ]
  })
}
