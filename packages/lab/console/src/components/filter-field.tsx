import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { withTimeZone } from '../period.ts'
import { type Filter, filter, setFilter } from '../route.ts'

type Props = Readonly<{ name: Filter; label: string; hint: string; complete?: (text: string) => string }>

/** An exact filter. A half-typed name would fail, so the text applies on Enter, or when the field loses the focus. */
export const FilterField = ({ name, label, hint, complete = String }: Props): JSX.Element => {
  const draft = useSignal<string | undefined>(undefined)
  return (
    <label>
      {label}{' '}
      <input
        placeholder={hint}
        autocapitalize="off"
        spellcheck={false}
        value={draft.value ?? filter(name)}
        onInput={({ currentTarget }) => (draft.value = currentTarget.value)}
        onChange={({ currentTarget }) => {
          setFilter(name, complete(currentTarget.value.trim()))
          draft.value = undefined
        }}
      />
    </label>
  )
}

export const PeriodFields = (): JSX.Element => (
  <>
    <FilterField name="from" label="From" hint="09:00, yesterday, 2h" complete={withTimeZone} />
    <FilterField name="to" label="To" hint="now" complete={withTimeZone} />
  </>
)
