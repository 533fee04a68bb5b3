const KEPT = 'hsmlab-token'

const tokenInAddress = (): string | undefined => /(?:^#|&)token=([\w.~+/=-]+)/.exec(location.hash)?.[1]

/**
 * The token that the server wants with every question. It comes with the address that `hsmlab open` prints, stays in this browser, and
 * is taken out of the address: people send addresses to each other.
 */
export const takeToken = (): string => {
  const given = tokenInAddress()
  if (given === undefined) return localStorage.getItem(KEPT) ?? ''
  localStorage.setItem(KEPT, given)
  history.replaceState(null, '', location.pathname)
  return given
}

/** Loads the page again when a token comes later: pasted into this tab, which loads nothing by itself, or opened in another one. */
export const awaitToken = (): void => {
  window.addEventListener('hashchange', (event) => {
    const given = tokenInAddress()
    if (given === undefined) return
    event.stopImmediatePropagation()
    localStorage.setItem(KEPT, given)
    // The view and the moment that somebody came for.
    history.replaceState(null, '', event.oldURL)
    location.reload()
  })
  window.addEventListener('storage', ({ key }) => {
    if (key === KEPT) location.reload()
  })
}
