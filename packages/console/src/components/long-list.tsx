import { useSignal } from '@preact/signals'
import { useLayoutEffect, useRef } from 'preact/hooks'
import type { ComponentChildren, JSX } from 'preact'

/** Height of a row in pixels at the usual size of type; the style sheet has the same. */
const ROW_REM = 2
const MORE = 10
/** Browsers draw no box higher than some 33 million pixels. */
const ROWS_MAX = 500_000

const remPixels = (): number => Number.parseFloat(getComputedStyle(document.documentElement).fontSize)

/** Rows of a list, from one place on. */
export type Slice<Item> = Readonly<{ items: ReadonlyArray<Item>; from: number; total: number }>

/** A table of any length: only the rows that can be seen are in the page. */
export const LongList = <Item,>({
  slice: { items, from, total },
  heads,
  row,
  empty,
  label,
  see,
}: Readonly<{
  slice: Slice<Item>
  heads: ReadonlyArray<Readonly<{ text: string; isOptional?: boolean }>>
  row: (item: Item) => JSX.Element
  empty: ComponentChildren
  label: string
  /** Hears which rows can be seen. */
  see?: (first: number, count: number) => void
}>): JSX.Element => {
  const box = useRef<HTMLDivElement>(null)
  const top = useSignal(0)
  const height = useSignal(900)
  const rowHeight = ROW_REM * remPixels()
  const first = Math.max(0, Math.floor(top.value / rowHeight) - MORE)
  const count = Math.ceil(height.value / rowHeight) + 2 * MORE
  const length = Math.min(total, ROWS_MAX)
  const begin = Math.min(Math.max(first, from), length)
  const shown = items.slice(begin - from, Math.max(0, first + count - from))
  const below = length - begin - shown.length
  const measure = (): void => {
    top.value = box.current?.scrollTop ?? 0
    height.value = box.current?.clientHeight ?? height.peek()
  }
  // A list that got shorter has scrolled, and a tall window shows more rows.
  useLayoutEffect(measure, [total])
  useLayoutEffect(() => see?.(first, count), [first, count, total])
  return (
    <div class="card list" ref={box} onScroll={measure} tabIndex={0} role="region" aria-label={label}>
      <table aria-rowcount={total + 1}>
        <thead>
          <tr>
            {heads.map(({ text, isOptional }) => (
              <th key={text} scope="col" class={isOptional === true ? 'opt' : ''}>
                {text}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {begin > 0 && <tr class="gap" style={{ height: `${begin * rowHeight}px` }} aria-hidden="true" />}
          {shown.map(row)}
          {below > 0 && <tr class="gap" style={{ height: `${below * rowHeight}px` }} aria-hidden="true" />}
          {total === 0 && (
            <tr>
              <td colSpan={heads.length} class="f">
                {empty}
              </td>
            </tr>
          )}
        </tbody>
      </table>
    </div>
  )
}
