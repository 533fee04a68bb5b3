import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import { type CommandView } from '../commands.ts'

const copied = signal('')

const copy = async (text: string): Promise<void> => {
  await navigator.clipboard.writeText(text)
  copied.value = text
  setTimeout(() => {
    if (copied.value === text) copied.value = ''
  }, 1500)
}

/** Shows the equivalent terminal command. */
export const Command = ({ text }: Readonly<{ text: CommandView }>): JSX.Element => (
  <div class="cli">
    <code>{text}</code>
    <button type="button" onClick={() => void copy(text)} aria-label={`Copy ${text.replaceAll('\n', ' ')}`}>
      {copied.value === text ? 'Copied' : 'Copy'}
    </button>
  </div>
)
