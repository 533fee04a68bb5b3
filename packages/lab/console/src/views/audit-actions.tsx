import type { JSX } from 'preact'
import { auditActions } from '../commands.ts'
import { Evidence } from '../components/evidence.tsx'
import { FilterField, PeriodFields } from '../components/filter-field.tsx'
import { Head } from '../components/head.tsx'
import type { Ask } from '../history/ask.ts'
import type { Call } from '../operator/http-calls.ts'
import { period } from '../period.ts'
import { filter } from '../route.ts'
import { ActionList } from './action-list.tsx'

/** The actions of all people in the HSMs, KMS and the other services, with their filters. */
export const AuditActions = ({
  choice,
  ...source
}: Readonly<{ call: Call; ask: Ask; choice: JSX.Element }>): JSX.Element => {
  const [user, key] = [filter('user'), filter('key')]
  return (
    <>
      <Head title="Audit" command={auditActions(user, key, period.value)}>
        Each action is one line, however many HSMs recorded it.
        {user !== '' && key !== '' && ' The command also lists the actions of other users.'}
      </Head>
      <div class="bar period">
        {choice}
        <FilterField name="user" label="User" hint="exact name" />
        <FilterField name="key" label="Key" hint="label, id or alias" />
        <PeriodFields />
      </div>
      <ActionList {...source} user={user} keyName={key} evidence={<Evidence call={source.call} />} />
    </>
  )
}
