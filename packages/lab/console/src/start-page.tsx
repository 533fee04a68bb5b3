import { type ComponentChildren, render } from 'preact'
import { disableActionsWhileOffline } from './disable-actions.ts'
import type { Call } from './operator/http-calls.ts'
import type { Ask } from './history/ask.ts'
import { followEvents } from './history/events.ts'
import { followLabels } from './history/key-labels.ts'
import { followHistory } from './history/past.ts'
import { follow, followFaults } from './live.ts'
import { measureRates } from './rates.ts'
import { followAddress } from './route.ts'
import { Page } from './views/page.tsx'
import { escapeRenderedText } from './visible-text.ts'

/** Renders the console for the cluster behind `call`. `notice` appears above all views. */
export const startPage = (call: Call, ask: Ask, notice?: ComponentChildren): void => {
  escapeRenderedText()
  followAddress()
  followFaults(call)
  followHistory(ask)
  followEvents(ask)
  followLabels(ask)
  measureRates()
  disableActionsWhileOffline()
  render(<Page call={call} ask={ask} notice={notice} />, document.body)
  void follow(call)
}
