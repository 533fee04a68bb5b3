import { useSignal } from '@preact/signals'
import { useLayoutEffect, useRef } from 'preact/hooks'
import type { ComponentChildren, JSX } from 'preact'

/** The height of a row in rem. The style sheet uses the same value. */
const ROW_REM = 2
const MORE = 10
/** Browsers limit the height of an element to about 33 million pixels. */
const ROWS_MAX = 500_000

const remPixels = (): number => Number.parseFloat(getComputedStyle(document.documentElement).fontSize)

/** The rows of a list starting at index `from`. */
export type Slice<Item> = Readonly<{ items: ReadonlyArray<Item>; from: number; total: number }>

/** A virtualized table: only the visible rows are rendered. */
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
  /** Called with the range of visible rows. */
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
  const visible = items.slice(begin - from, Math.max(0, first + count - from))
  const below = length - begin - visible.length
  const measure = (): void => {
    top.value = box.current?.scrollTop ?? 0
    height.value = box.current?.clientHeight ?? height.peek()
  }
  // Measure again, because a list that shrinks also scrolls, and a tall window shows more rows.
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
          {visible.map(row)}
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
