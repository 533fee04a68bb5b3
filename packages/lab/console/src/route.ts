import { batch, computed, effect, signal } from '@preact/signals'
import { inTurns } from './in-turns.ts'
import { exactly, readMicros } from './time-text.ts'
import { moment } from './time.ts'

export const VIEWS = [
  'region',
  'keys',
  'key',
  'users',
  'audit',
  'findings',
  'kms',
  'backups',
  'aws',
  'calls',
  'refusals',
  'metrics',
  'alarms',
  'scenarios',
  'learn',
] as const
export type View = (typeof VIEWS)[number]

export const view = signal<View>('region')
/** The subject of the view: the name of a key or of an exercise. */
export const subject = signal('')

/** The id of the selected cluster. Empty for all clusters. */
export const clusterInRoute = signal('')

const FILTERS = ['search', 'kind', 'user', 'key', 'from', 'to', 'show'] as const
export type Filter = (typeof FILTERS)[number]

/** The filters of the current view. A link to another view drops them. */
const filters = signal<Readonly<Partial<Record<Filter, string>>>>({})

/** Empty if the filter is not set. */
export const filter = (name: Filter): string => filters.value[name] ?? ''
export const setFilter = (name: Filter, value: string): void => {
  filters.value = { ...filters.peek(), [name]: value }
}

const isView = (text: string): text is View => VIEWS.some((name) => name === text)

/** A stray `%` stays as it is. */
const decoded = (text: string): string => {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/** ARNs and aliases stay readable. */
const encoded = (text: string): string =>
  encodeURIComponent(text.toWellFormed()).replaceAll('%3A', ':').replaceAll('%2F', '/')

/** Parses the route from a fragment like `#keys/0x0000611d82000005?cluster=cluster-yhog7tu2zpp&at=2026-12-22T14:12:50.000000Z`. */
const read = (): void => {
  const [, name = '', about = '', query = ''] = /^#?(\w*)(?:\/([^?]+))?(?:\?(.*))?$/.exec(location.hash) ?? []
  // `URLSearchParams` would read the `+` of a time zone as a space.
  const parameters = new URLSearchParams(query.replaceAll('+', '%2B'))
  batch(() => {
    view.value = name === 'key' && about === '' ? 'keys' : isView(name) ? name : 'region'
    subject.value = decoded(about)
    clusterInRoute.value = parameters.get('cluster') ?? ''
    filters.value = Object.fromEntries(FILTERS.map((each) => [each, parameters.get(each) ?? '']))
    moment.value = readMicros(parameters.get('at') ?? '')
  })
}

export const hrefOf = (name: View, about = '', chosen: typeof filters.value = {}): string => {
  const query = [
    ...Object.entries(chosen).flatMap(([each, value]) => (value === '' ? [] : `${each}=${encoded(value)}`)),
    ...(clusterInRoute.value === '' ? [] : [`cluster=${encoded(clusterInRoute.value)}`]),
    ...(moment.value === undefined ? [] : [`at=${exactly(moment.value)}`]),
  ].join('&')
  return `#${name}${about === '' ? '' : `/${encoded(about)}`}${query === '' ? '' : `?${query}`}`
}

/** Browsers drop or reject more frequent URL changes, which dragging the slider would cause. */
const WRITE_MILLIS = 350

/** Keeps the URL and the page state in sync, so that a shared URL opens the same view. */
export const followAddress = (): void => {
  let known = location.hash
  read()
  addEventListener('hashchange', () => {
    known = location.hash
    read()
  })
  const address = computed(() => hrefOf(view.value, subject.value, filters.value))
  const writeNow = (): boolean => {
    // The user may have entered another URL that `read` has not processed yet.
    if (location.hash !== known || known === address.peek()) return false
    history.replaceState(null, '', address.peek())
    known = location.hash
    return true
  }
  const write = inTurns(async () => {
    if (writeNow()) await new Promise((resolve) => setTimeout(resolve, WRITE_MILLIS))
  })
  // Back returns to the URL that a link or the menu has left, so it must have the last keystroke.
  for (const type of ['click', 'change']) addEventListener(type, writeNow, { capture: true })
  effect(() => {
    void address.value
    write()
  })
}
