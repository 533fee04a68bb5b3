import * as E from 'fp-ts/lib/Either.js'
import type { SearchPurpose } from '@hsmlab/operator-api'
import type { KeyFilter } from '@hsmlab/protocol'
import type { CommandContext } from '../command.ts'
import type { CliArguments } from '../../syntax/syntax.ts'
import { textsOf } from '../../syntax/given.ts'
import { filterOf } from '../key/filter.ts'
import type { LocalKeyView } from '../key/view.ts'
import { ask } from './ask.ts'

type KeyPage = Readonly<{ keys: ReadonlyArray<LocalKeyView>; total: number }>

/** The matching keys from `skip` to `skip + limit`, and the number of all matches. */
export const findKeys = async (
  context: CommandContext,
  filter: KeyFilter,
  skip: number,
  limit: number,
  purpose?: SearchPurpose,
): Promise<E.Either<string, KeyPage>> => {
  const keys: LocalKeyView[] = []
  const answer = await ask(context, 'findKeys', { filter, skip, limit, ...(purpose && { purpose }) }, (event) =>
    keys.push(...event.keys),
  )
  return E.isLeft(answer) ? answer : E.right({ keys, total: answer.right.total })
}

/** The one key that the filter of this option selects. Only a command that reads no secret and changes nothing has no `purpose`. */
export const selectKey = async (
  context: CommandContext,
  args: CliArguments,
  purpose: SearchPurpose | undefined,
  option = 'filter',
): Promise<E.Either<string, LocalKeyView>> => {
  const filter = filterOf(textsOf(args, option))
  if (E.isLeft(filter)) return filter
  const found = await findKeys(context, filter.right, 0, 1, purpose)
  if (E.isLeft(found)) return found
  const { keys, total } = found.right
  const [key] = keys
  if (key === undefined) return E.left('Key selection criteria matched no key.')
  if (total === 1) return E.right(key)
  return E.left(`Key selection criteria matched ${total} keys. Refine selection criteria to select a single key.`)
}

/** Refuses a command by a rule of its own, and lets the audit know. */
export const refuseOnKey = async (
  context: CommandContext,
  args: CliArguments,
  purpose: SearchPurpose,
  refusal: string,
): Promise<E.Either<string, never>> => {
  // The command's own reason comes first, whatever the search finds.
  void (await selectKey(context, args, { ...purpose, refusal }))
  return E.left(refusal)
}
