import * as E from 'fp-ts/lib/Either.js'
import type { LocalError, LocalHandlers, LocalMethods, ServiceApis } from '@hsmlab/operator-api'
import { handlerSwitch } from '../operator/handler-switch.ts'

type Apis = Partial<ServiceApis>

/** `apis` stay the same objects while the service behind them is killed and started. */
export type SwitchedApis = Readonly<{
  apis: Apis
  /** Without `next`, the calls in progress and later ones fail. */
  switchTo: (next?: Apis) => void
}>

/** A service other than an HSM node has one API. */
const apiIn = ({ controller, audit, region, proxies }: Apis): object =>
  controller ?? audit ?? region ?? proxies?.[0] ?? {}

/** An API also has members that are no calls, such as its title. */
const callsIn = (apis: Apis): LocalHandlers<LocalMethods> =>
  Object.fromEntries(Object.entries(apiIn(apis)).filter(([, member]) => typeof member === 'function'))

export const switchedApis = (first: Apis, away: LocalError): SwitchedApis => {
  const calls = handlerSwitch(callsIn(first), undefined, away)
  const failing = Object.fromEntries(Object.keys(calls.handlers).map((name) => [name, async () => E.left(away)]))
  const api = { ...apiIn(first), ...calls.handlers }
  return {
    apis: Object.fromEntries(Object.entries(first).map(([name, own]) => [name, Array.isArray(own) ? [api] : api])),
    switchTo: (next) => {
      calls.detach()
      calls.attach(next === undefined ? failing : callsIn(next))
    },
  }
}
