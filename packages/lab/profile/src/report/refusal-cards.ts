import { html, type Markup, NOTHING } from '@hsmlab/html-report'
import { causeGaps, causeRows, causeTitle, probesLines, type RefusalCauses } from '@hsmlab/operator-api'

/** The page's section on refused calls. It is absent if nothing was refused and every service answered. */
export const refusalCards = (list: RefusalCauses): Markup => {
  const causes = list.causes.filter(({ isProbe }) => isProbe !== true)
  const notes = [...causeGaps(list), ...probesLines(list)]
  if (causes.length + notes.length === 0) return NOTHING
  const cards = causes.map(
    (each, index) =>
      html`<h3>${index + 1}. ${causeTitle(each)}</h3>
        <section class="card warning">
          ${causeRows(each).map(([label, text]) => html`<p><b>${label}.</b> ${text}</p>`)}
        </section>`,
  )
  return html`<h2>Refused calls</h2>
    ${cards} ${notes.map((text) => html`<p class="lead">${text}</p>`)}`
}
