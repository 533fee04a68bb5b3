import { effect } from '@preact/signals'
import { connection } from './live.ts'

/** The buttons that only select, copy or show data that the page has. Other buttons of that kind need the attribute `data-local`. */
const LOCAL = '[data-local], [aria-pressed], .plain, .enlarge, :is(footer, dialog, .cli, .log) button'

const disableButtons = (): void => {
  for (const button of document.querySelectorAll(`button:not(${LOCAL})`)) button.ariaDisabled = 'true'
}

/** This also stops the Enter key in a form, which clicks the form's button. */
const stopClick = (event: Event): void => {
  if (!(event.target instanceof Element) || event.target.closest('button')?.ariaDisabled !== 'true') return
  event.preventDefault()
  event.stopPropagation()
}

/** Disables the actions of all views while the instance does not answer. It sets `aria-disabled`, because the views set `disabled`. */
export const disableActionsWhileOffline = (): void => {
  const observer = new MutationObserver(disableButtons)
  document.addEventListener('click', stopClick, { capture: true })
  effect(() => {
    if (connection.value === 'live') return undefined
    disableButtons()
    observer.observe(document.body, { subtree: true, childList: true })
    return () => {
      observer.disconnect()
      for (const button of document.querySelectorAll('button[aria-disabled]')) button.ariaDisabled = null
    }
  })
}
