import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, toBase64 } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import type { CliCommand, CommandContext, CommandResult } from '../command.ts'
import type { CliArguments, CliOption } from '../../syntax/syntax.ts'
import { textOf } from '../../syntax/given.ts'
import { writeBytes } from '../files.ts'
import { hexText } from '../key/hex.ts'
import { WRAP_METHODS, type WrapMethod } from '../key/wrap-methods.ts'
import { CLUSTER_ID, filter } from '../options.ts'
import { handInApproval, PAYLOAD_APPROVAL, WRAPPING_APPROVAL } from './approval.ts'
import { ask } from './ask.ts'
import { selectKey } from './select-key.ts'

const PATH: CliOption = { name: 'path', value: 'PATH', summary: 'File to write the wrapped key into' }

export const IV_BYTES = 12

/** The members of the output, with `-` or `_` in their names. */
const members = (joint: WrapMethod['joint'], values: Readonly<Record<string, string>>) =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name.replaceAll('-', joint), value]))

const wrap =
  ({ joint, hasIvApart, mechanism }: WrapMethod) =>
  async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
    const wanted = mechanism(args)
    if (E.isLeft(wanted)) return wanted
    const payload = await selectKey(context, args, { operation: 'export' }, 'payload-filter')
    if (E.isLeft(payload)) return payload
    const wrapping = await selectKey(context, args, { operation: 'wrap' }, 'wrapping-filter')
    if (E.isLeft(wrapping)) return wrapping
    const { handle } = payload.right.key
    const { handle: wrappingHandle } = wrapping.right.key
    for (const option of [WRAPPING_APPROVAL, PAYLOAD_APPROVAL]) {
      const approved = await handInApproval(context, args, option)
      if (E.isLeft(approved)) return approved
    }
    const answer = await ask(context, 'wrapKey', { handle, wrappingHandle, mechanism: wanted.right })
    if (E.isLeft(answer)) return answer
    const wrapped = fromBase64(answer.right.wrapped)
    const [iv, data] = hasIvApart ? [wrapped.subarray(0, IV_BYTES), wrapped.subarray(IV_BYTES)] : [undefined, wrapped]
    const path = textOf(args, 'path')
    const written = path === undefined ? E.right(undefined) : await writeBytes(path, data)
    if (E.isLeft(written)) return written
    return E.right(
      members(joint, {
        'payload-key-reference': handleText(handle),
        'wrapping-key-reference': handleText(wrappingHandle),
        ...(iv === undefined ? {} : { iv: hexText(toBase64(iv)) }),
        'wrapped-key-data': toBase64(data),
      }),
    )
  }

export const keyWrapCommands: ReadonlyArray<CliCommand> = WRAP_METHODS.map((method) => ({
  path: ['key', 'wrap', method.name],
  summary: `Export a key wrapped with ${method.name.toUpperCase()}`,
  needsLogin: true,
  options: [
    CLUSTER_ID,
    { ...filter('payload-filter', 'The key to wrap'), required: true },
    { ...filter('wrapping-filter', 'The key to wrap it with'), required: true },
    PATH,
    WRAPPING_APPROVAL,
    PAYLOAD_APPROVAL,
    ...method.options,
  ],
  run: wrap(method),
}))
