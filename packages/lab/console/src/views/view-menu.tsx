import type { JSX } from 'preact'
import { hrefOf, type View, view } from '../route.ts'

/** The views with their titles, grouped by task. */
const GROUPS: Readonly<Record<string, Readonly<Partial<Record<View, string>>>>> = {
  Watch: { region: 'Region', metrics: 'Metrics', alarms: 'Alarms' },
  Debug: { calls: 'HSM calls', aws: 'AWS calls', refusals: 'Refusals' },
  'Look up': { keys: 'Keys', kms: 'KMS', users: 'Users', backups: 'Backups' },
  Review: { audit: 'Audit', findings: 'Findings' },
  Try: { scenarios: 'Scenarios', learn: 'Learn' },
}

const groups = Object.entries(GROUPS).map(([group, titles]) => ({
  group,
  views: Object.entries(titles) as ReadonlyArray<[View, string]>,
}))

/** Links in a wide window, and a menu in a narrow one. */
export const ViewMenu = (): JSX.Element => (
  <nav aria-label="Views">
    {groups.map(({ group, views }) => (
      <div key={group} role="group" aria-label={group}>
        <small aria-hidden="true">{group}</small>
        {views.map(([name, title]) => (
          <a key={name} href={hrefOf(name)} {...(name === view.value && { 'aria-current': 'page' })}>
            {title}
          </a>
        ))}
      </div>
    ))}
    <select
      aria-label="View"
      value={view.value}
      onChange={({ currentTarget }) => (location.hash = hrefOf(currentTarget.value as View))}
    >
      {view.value === 'key' && <option value="key">Key</option>}
      {groups.map(({ group, views }) => (
        <optgroup key={group} label={group}>
          {views.map(([name, title]) => (
            <option key={name} value={name}>
              {title}
            </option>
          ))}
        </optgroup>
      ))}
    </select>
  </nav>
)
