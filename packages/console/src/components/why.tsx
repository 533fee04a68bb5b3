import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import { explanationOf, type Subject } from '../explanations.ts'

/** Whether the page adds a line to words that need one. */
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

/** A line that says more, while somebody wants it. */
export const Line = ({ text }: Readonly<{ text: string | undefined }>): JSX.Element | undefined =>
  isExplaining.value && text !== undefined ? <small class="why">{text}</small> : undefined

/** The line about a word of the product. */
export const Why = ({ subject, word }: Readonly<{ subject: Subject; word: string }>): JSX.Element => (
  <Line text={explanationOf(subject, word)} />
)
