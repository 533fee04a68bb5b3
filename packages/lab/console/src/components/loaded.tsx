import type { ComponentChildren, JSX } from 'preact'
import { connection } from '../live.ts'
import type { Loadable } from '../loadable.ts'
import { WithKeyLinks } from './key-link.tsx'

const Problem = ({ text }: Readonly<{ text: string }>): JSX.Element => (
  <p class="notice" role="alert">
    {text.split('\n').map((line, index) => (
      <span key={line}>
        {index > 0 && <br />}
        <WithKeyLinks text={line} />
      </span>
    ))}
  </p>
)

/** Renders `children` only for loaded data. Otherwise it reports that `name`, such as `the alarms`, is loading or has failed. */
export const Loaded = <A,>({
  state,
  name,
  children,
}: Readonly<{ state: Loadable<A>; name: string; children: (value: A) => ComponentChildren }>): JSX.Element => {
  // The page reports a lost connection once, above the view.
  const isOffline = connection.value === 'lost' || connection.value === 'refused'
  if (state._tag === 'loaded') {
    return (
      <>
        {state.problem !== undefined && !isOffline && (
          <Problem text={`Some of ${name} may be missing or outdated. ${state.problem}`} />
        )}
        {children(state.value)}
      </>
    )
  }
  if (isOffline) return <p class="f">{`Cannot read ${name} without a connection.`}</p>
  if (state._tag === 'failed') return <Problem text={`Cannot read ${name}. ${state.problem}`} />
  return <p class="f" role="status">{`Reading ${name} …`}</p>
}
