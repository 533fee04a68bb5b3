import type { JSX } from 'preact'
import { Choice } from '../components/choice.tsx'
import type { Ask } from '../history/ask.ts'
import type { Call } from '../operator/http-calls.ts'
import { hrefOf, subject } from '../route.ts'
import { AuditActions } from './audit-actions.tsx'
import { AuditRecords } from './audit-records.tsx'

const RECORDS = 'records'
const LISTS = [
  { value: '', text: 'Actions' },
  { value: RECORDS, text: 'HSM records' },
]

/** The list of actions or, at `#audit/records`, the audit records of the HSMs. */
export const Audit = ({ call, ask }: Readonly<{ call: Call; ask: Ask }>): JSX.Element => {
  const chosen = subject.value === RECORDS ? RECORDS : ''
  const List = chosen === RECORDS ? AuditRecords : AuditActions
  const choice = (
    <Choice options={LISTS} chosen={chosen} choose={(to) => (location.hash = hrefOf('audit', to))} label="Which list" />
  )
  return <List call={call} ask={ask} choice={choice} />
}
