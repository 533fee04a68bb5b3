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
/** What the view is about: a name of a key, or the name of an exercise. */
export const subject = signal('')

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
const encoded = (text: string): string => encodeURIComponent(text).replaceAll('%3A', ':').replaceAll('%2F', '/')

/** `#key/0x0000611d82000005?at=2026-12-22T14:12:50.000000Z`: the view, its subject and the moment. */
const read = (): void => {
  const [, name = '', about = '', at = ''] = /^#?(\w*)(?:\/([^?]+))?(?:\?at=(.+))?$/.exec(location.hash) ?? []
  batch(() => {
    view.value = name === 'key' && about === '' ? 'keys' : isView(name) ? name : 'region'
    subject.value = decoded(about)
    moment.value = readMicros(at)
  })
}

export const hrefOf = (name: View, about = ''): string => {
  const at = moment.value === undefined ? '' : `?at=${exactly(moment.value)}`
  return `#${name}${about === '' ? '' : `/${encoded(about)}`}${at}`
}

/** Browsers drop or refuse changes of the address that come faster, as those of a dragged handle do. */
const WRITE_MILLIS = 350

/** Keeps the address and the state of the page alike, so that an address shows another person the same. */
export const followAddress = (): void => {
  let known = location.hash
  read()
  addEventListener('hashchange', () => {
    known = location.hash
    read()
  })
  const address = computed(() => hrefOf(view.value, subject.value))
  const write = inTurns(async () => {
    // Another address was entered, and `read` has yet to hear of it.
    if (location.hash !== known || known === address.peek()) return
    history.replaceState(null, '', address.peek())
    known = location.hash
    await new Promise((resolve) => setTimeout(resolve, WRITE_MILLIS))
  })
  effect(() => {
    void address.value
    write()
  })
}
