import * as E from 'fp-ts/lib/Either.js'
import type { CommandContext } from '../command.ts'
import { readSigned, type SignedToken, writeUnsigned } from '../token-file.ts'
import { ask } from './ask.ts'

/**
 * Writes a token of each HSM into a file, and asks for the path of the signed tokens ("Token file reference for MFA").
 */
export const signedTokens = async (
  context: CommandContext,
  path: string,
): Promise<E.Either<string, ReadonlyArray<SignedToken>>> => {
  const wanted = await ask(context, 'challenges', {})
  if (E.isLeft(wanted)) return wanted
  const written = await writeUnsigned(
    path,
    wanted.right.challenges.map((unsigned) => ({ unsigned })),
  )
  if (E.isLeft(written)) return written
  const answer = await context.readText(
    'Enter signed token file path (press enter if same as the unsigned token file):',
  )
  return answer === undefined ? E.left('No signed token file was given') : readSigned(answer.trim() || path)
}
