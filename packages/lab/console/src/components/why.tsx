import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import { explanationOf, type Subject } from '../explanations.ts'

/** Whether the page shows explanations of technical terms. */
const isExplaining = signal(false)

export const ExplainButton = (): JSX.Element => (
  <button
    type="button"
    class="explain"
    aria-pressed={isExplaining.value}
    onClick={() => (isExplaining.value = !isExplaining.value)}
  >
    Explain
  </button>
)

/** An explanation, shown only while explanations are switched on. */
export const Line = ({ text }: Readonly<{ text: string | undefined }>): JSX.Element | undefined =>
  isExplaining.value && text !== undefined ? <small class="why">{text}</small> : undefined

/** The explanation of one of hsmlab's terms. */
export const Why = ({ subject, word }: Readonly<{ subject: Subject; word: string }>): JSX.Element => (
  <Line text={explanationOf(subject, word)} />
)
