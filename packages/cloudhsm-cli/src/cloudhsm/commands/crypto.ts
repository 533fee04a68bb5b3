import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import type { CliCommand, CommandContext, CommandResult } from '../command.ts'
import type { CliArguments, CliOption } from '../../syntax/syntax.ts'
import { SIGNATURE_METHODS, type SignatureMethod } from '../crypto/signature-methods.ts'
import { bytesGiven } from '../files.ts'
import { CLUSTER_ID, dataOptions, filter } from '../options.ts'
import { APPROVAL, handInApproval } from './approval.ts'
import { ask, askForCode } from './ask.ts'
import { selectKey } from './select-key.ts'

const keyFilter = (which: string): CliOption => ({ ...filter('key-filter', which), required: true })

const SIGNATURE: ReadonlyArray<CliOption> = [
  { name: 'signature-path', value: 'SIGNATURE_PATH', summary: 'File with the signature', group: 'signature' },
  { name: 'signature', value: 'SIGNATURE', summary: 'The signature in base64', group: 'signature' },
]

const sign =
  ({ call }: SignatureMethod) =>
  async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
    const called = await call(args)
    if (E.isLeft(called)) return called
    const key = await selectKey(context, args, { operation: 'sign' }, 'key-filter')
    if (E.isLeft(key)) return key
    const { message, ...how } = called.right
    const { handle } = key.right.key
    const approved = await handInApproval(context, args)
    if (E.isLeft(approved)) return approved
    const answer = await ask(context, 'sign', { handle, ...how, message: toBase64(message) })
    if (E.isLeft(answer)) return answer
    return E.right({ 'key-reference': handleText(handle), signature: answer.right.signature })
  }

/** The return values of an HSM for a wrong signature. */
const MISMATCHES: ReadonlyArray<string> = ['CKR_SIGNATURE_INVALID', 'CKR_SIGNATURE_LEN_RANGE']

const verify =
  ({ call }: SignatureMethod) =>
  async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
    const called = await call(args)
    if (E.isLeft(called)) return called
    const signature = await bytesGiven(args, 'signature')
    if (E.isLeft(signature)) return signature
    const key = await selectKey(context, args, { operation: 'verify' }, 'key-filter')
    if (E.isLeft(key)) return key
    const { message, ...how } = called.right
    const answer = await askForCode(context, 'verify', {
      handle: key.right.key.handle,
      ...how,
      message: toBase64(message),
      signature: toBase64(signature.right),
    })
    if (E.isRight(answer)) return E.right({ message: 'Signature verified successfully' })
    return E.left(MISMATCHES.includes(answer.left.code) ? 'Signature verification failed' : answer.left.message)
  }

export const cryptoCommands: ReadonlyArray<CliCommand> = SIGNATURE_METHODS.flatMap((method) => [
  {
    path: ['crypto', 'sign', method.name],
    summary: `Sign with ${method.name.toUpperCase()}`,
    needsLogin: true,
    options: [
      CLUSTER_ID,
      keyFilter('The key to sign with'),
      ...dataOptions('data to sign'),
      ...method.options,
      APPROVAL,
    ],
    run: sign(method),
  },
  {
    path: ['crypto', 'verify', method.name],
    summary: `Verify a signature made with ${method.name.toUpperCase()}`,
    needsLogin: true,
    options: [
      CLUSTER_ID,
      keyFilter('The key to verify with'),
      ...dataOptions('data that was signed'),
      ...SIGNATURE,
      ...method.options,
    ],
    run: verify(method),
  },
])
