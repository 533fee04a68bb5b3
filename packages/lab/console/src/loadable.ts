/** Data that the page has requested. `problem` is the error of a later refresh, so `value` may be outdated. */
export type Loadable<A> =
  | Readonly<{ _tag: 'loading' }>
  | Readonly<{ _tag: 'failed'; problem: string }>
  | Readonly<{ _tag: 'loaded'; value: A; problem?: string }>

export const LOADING: Loadable<never> = { _tag: 'loading' }

/** `value` is the last successful response, and `problem` the error of the last request. */
export const loadable = <A>(value: A | undefined, problem?: string): Loadable<A> => {
  if (value !== undefined) return { _tag: 'loaded', value, ...(problem !== undefined && { problem }) }
  return problem === undefined ? LOADING : { _tag: 'failed', problem }
}

export const valueOf = <A>(state: Loadable<A>): A | undefined => (state._tag === 'loaded' ? state.value : undefined)

/** The state after a failed request. Data that was loaded before is kept. */
export const afterFailure = <A>(state: Loadable<A>, problem: string): Loadable<A> => loadable(valueOf(state), problem)
