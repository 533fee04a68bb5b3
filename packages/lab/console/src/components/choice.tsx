import type { JSX } from 'preact'

export type Option<Value> = Readonly<{ value: Value; text: string; count?: number }>

/** A group of buttons with exactly one selected. */
export const Choice = <Value extends string | number>({
  options,
  chosen,
  choose,
  label,
}: Readonly<{
  options: ReadonlyArray<Option<Value>>
  chosen: Value
  choose: (value: Value) => void
  label: string
}>): JSX.Element => (
  <span class="choice" role="group" aria-label={label}>
    {options.map(({ value, text, count }) => (
      <button key={value} type="button" aria-pressed={value === chosen} onClick={() => choose(value)}>
        {text}
        {count !== undefined && <span class="f"> {count.toLocaleString('en')}</span>}
      </button>
    ))}
  </span>
)
