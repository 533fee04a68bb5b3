import type { JSX } from 'preact'
import * as E from 'fp-ts/lib/Either.js'
import { VERIFY_AUDIT } from '../commands.ts'
import type { Call } from '../operator/http-calls.ts'
import { useAnswer } from '../use-answer.ts'
import { Command } from './command.tsx'

/** The verdict of `hsmlab audit verify`. The playground has no stored evidence, and shows nothing. */
export const Evidence = ({ call }: Readonly<{ call: Call }>): JSX.Element | null => {
  const { answer, isReading, askAgain } = useAnswer('evidence', async (until) => {
    const result = await call('evidence', {}, undefined, until)
    if (E.isRight(result)) return result
    const { code, message } = result.left
    return E.right(
      code === 'NoServer'
        ? null
        : { state: 'unchecked' as const, verdict: 'The evidence was NOT CHECKED.', lines: [message] },
    )
  })
  if (answer === null) return null
  if (answer === undefined || isReading) return <p class="f">The evidence is not checked yet.</p>
  const isIntact = answer.state === 'intact'
  return (
    <details class={isIntact ? 'f' : 'notice'} open={!isIntact} aria-label="Evidence">
      <summary>{answer.verdict}</summary>
      <p class="lines">{answer.lines.join('\n')}</p>
      <button type="button" onClick={askAgain}>
        Check again
      </button>
      <Command text={VERIFY_AUDIT} />
    </details>
  )
}
