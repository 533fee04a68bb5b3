const KEPT = 'hsmlab-token'

const tokenInAddress = (): string | undefined => /(?:^#|&)token=([\w.~+/=-]+)/.exec(location.hash)?.[1]

/**
 * Returns the token that the server requires for every request. It arrives in the URL that `hsmlab open` prints. It is stored in the
 * browser and removed from the URL, because people share URLs.
 */
export const takeToken = (): string => {
  const given = tokenInAddress()
  if (given === undefined) return localStorage.getItem(KEPT) ?? ''
  localStorage.setItem(KEPT, given)
  history.replaceState(null, '', location.pathname)
  return given
}

/** Reloads the page when a token arrives later: either pasted into this tab's URL, which causes no reload, or opened in another tab. */
export const awaitToken = (): void => {
  window.addEventListener('hashchange', (event) => {
    const given = tokenInAddress()
    if (given === undefined) return
    event.stopImmediatePropagation()
    localStorage.setItem(KEPT, given)
    // Restore the view and time that the user originally opened.
    history.replaceState(null, '', event.oldURL)
    location.reload()
  })
  window.addEventListener('storage', ({ key }) => {
    if (key === KEPT) location.reload()
  })
}
