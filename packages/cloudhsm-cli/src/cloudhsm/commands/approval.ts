import * as E from 'fp-ts/lib/Either.js'
import type { CliArguments, CliOption } from '../../syntax/syntax.ts'
import { textOf } from '../../syntax/given.ts'
import type { CommandContext } from '../command.ts'
import { readApprovalFile } from '../token-file.ts'
import { ask } from './ask.ts'

const approvalOption = (name: string, whose: string): CliOption => ({
  name,
  value: name.toUpperCase().replaceAll('-', '_'),
  summary: `File with a signed quorum token that approves ${whose}`,
})

export const APPROVAL = approvalOption('approval', 'the operation')
/** Wrapping needs two approvals when both keys require one. */
export const WRAPPING_APPROVAL = approvalOption('wrapping-approval', 'the use of the wrapping key')
export const PAYLOAD_APPROVAL = approvalOption('payload-approval', 'the export of this key')

/** Explains why a token cannot be used by a later command. */
export const ONE_LOGIN =
  'A token is valid for one login, and this command ended its login. Generate and use tokens in: cloudhsm-cli interactive'

/** Sends the signatures of the token file in the option, if any. They approve the next operation of their kind. */
export const handInApproval = async (
  context: CommandContext,
  args: CliArguments,
  option: CliOption = APPROVAL,
): Promise<E.Either<string, void>> => {
  const path = textOf(args, option.name)
  if (path === undefined) return E.right(undefined)
  const file = await readApprovalFile(path)
  if (E.isLeft(file)) return file
  const { approval_data: approvalData, signatures } = file.right
  const approved = await ask(context, 'approveToken', { approvalData, signatures })
  if (E.isRight(approved)) return E.right(undefined)
  return context.isSingle ? E.left(`${approved.left}. ${ONE_LOGIN}`) : approved
}
