import * as E from 'fp-ts/lib/Either.js'
import { signal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import type { JSX } from 'preact'
import { groupedCountText } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import { auditActionText, auditText, HSM_RETURN } from '@hsmlab/domain/hsm'
import { resetsOf } from '@hsmlab/audit/replay'
import { SHOW_AUDIT, VERIFY_AUDIT } from '../commands.ts'
import { keepPolling } from '../keep-polling.ts'
import type { Call } from '../operator/http-calls.ts'
import { type Ask, workerProblem } from '../history/ask.ts'
import type { AuditKind, AuditPage, AuditRow } from '../history/audit-log.ts'
import { news, timeMoves } from '../history/past.ts'
import { holdersIn } from '../holding-hsms.ts'
import { Losses } from '../components/action-parts.tsx'
import { Command } from '../components/command.tsx'
import { Evidence } from '../components/evidence.tsx'
import { Head } from '../components/head.tsx'
import { Holders } from '../components/holders.tsx'
import { KeyLink } from '../components/key-link.tsx'
import { useAnswer } from '../use-answer.ts'
import { Loaded } from '../components/loaded.tsx'
import { ClusterCell, clusterHeads, NarrowCluster } from '../components/cluster-name.tsx'
import { hasSeveralClusters, keyNameIn } from '../selected-cluster.ts'
import { loadable } from '../loadable.ts'
import { regionClock } from '../region-time.ts'
import { moment } from '../time.ts'
import { PageList, usePages } from './page-list.tsx'

/** The number of older records not yet read. `undefined` before the first read. */
const unread = signal<number | undefined>(undefined)
const readProblem = signal<string | undefined>(undefined)

const POLL_MILLIS = 1000
/** This pause lets the list refresh its rows before more records are read. */
const BETWEEN_BATCHES_MILLIS = 100

/** Reads the log while the view is open: new records once a second, and older records when the list needs them. */
const watchAudit = (ask: Ask): (() => void) =>
  keepPolling(async () => {
    const result = await ask({ kind: 'readAudit' })
    unread.value = result.unread
    readProblem.value = result.problem
    if (result.isNew) news.value += 1
    return result.isNew && result.unread > 0 ? BETWEEN_BATCHES_MILLIS : POLL_MILLIS
  })

const Key = ({ row: { key, keyHandle, clusterId } }: Readonly<{ row: AuditRow }>): JSX.Element | undefined =>
  keyHandle === undefined ? undefined : <KeyLink name={keyNameIn(clusterId, handleText(keyHandle))}>{key}</KeyLink>

const Cells = ({ row, choose }: Readonly<{ row: AuditRow; choose: () => void }>): JSX.Element => {
  const { atMicros, opcode, userName, responseCode, hsmId, clusterId } = row
  return (
    <>
      <td class="m">{regionClock(atMicros)}</td>
      <td class="wide">
        <button type="button" class="plain m cut" onClick={choose}>
          {opcode}
        </button>
        <small class="narrow f cut">
          {userName} <Key row={row} />
        </small>
        <NarrowCluster clusterId={clusterId} />
      </td>
      <td class="opt cut">{userName}</td>
      {!hasSeveralClusters.value && <td class="opt cut rest">{auditActionText(row)}</td>}
      <td class="opt cut">
        <Key row={row} />
      </td>
      <td>{responseCode === 0 ? <span class="f">success</span> : <span class="no">refused {responseCode}</span>}</td>
      <ClusterCell clusterId={clusterId} />
      <td class="opt">
        <Holders hsms={holdersIn(clusterId ?? '')} has={new Set([hsmId])} isRefused={responseCode !== 0} />
      </td>
    </>
  )
}

/** With several clusters, the cluster takes the room of the description, which the pane shows. */
const heads = () => [
  { text: 'Time' },
  { text: 'Operation' },
  { text: 'User', isOptional: true },
  ...(hasSeveralClusters.value ? [] : [{ text: 'Did what', isOptional: true }]),
  { text: 'Key', isOptional: true },
  { text: 'Response' },
  ...clusterHeads(),
  { text: 'In zone', isOptional: true },
]

const KINDS: ReadonlyArray<Readonly<{ value: AuditKind; text: string }>> = [
  { value: 'all', text: 'All' },
  { value: 'refused', text: 'Refused' },
]

const REASONS: Readonly<Record<number, string>> = {
  [HSM_RETURN.userUnknown]: 'This HSM has no user of this name and role.',
  [HSM_RETURN.loginFailure]: 'The password or the second factor was wrong, or the user is locked out.',
  [HSM_RETURN.busy]: 'The HSM was busy.',
}

/** One record as its HSM wrote it. */
const RecordPane = ({ row, call }: Readonly<{ row: AuditRow; call: Call }>): JSX.Element => {
  const { hsmId, sequence } = row
  const { state } = useAnswer(`${hsmId} ${sequence}`, async () => {
    let text = ''
    const ended = await call(
      'audit',
      { hsmId, from: sequence, to: sequence + 1, follow: false },
      ({ records: [found] }) => {
        if (found !== undefined) text = auditText(found.record)
      },
    )
    return E.isLeft(ended) ? ended : E.right(text)
  })
  return (
    <section class="card pane" aria-label="Record">
      <h2 class="m">{row.opcode}</h2>
      <p>{`${row.userName || 'Somebody'} ${auditActionText(row)}.`}</p>
      {row.keyHandle !== undefined && (
        <p>
          Key: <Key row={row} />
        </p>
      )}
      {row.responseCode !== 0 && <p class="bad">{REASONS[row.responseCode] ?? 'The HSM refused the command.'}</p>}
      <Loaded state={state} name="the record">
        {(text) => <pre tabIndex={0}>{text}</pre>}
      </Loaded>
      <small class="f">As {hsmId} wrote it, with the time of its machine.</small>
    </section>
  )
}

const Completeness = ({ page }: Readonly<{ page: AuditPage | undefined }>): JSX.Element => (
  <section class="card pane">
    <h2>Are these records complete?</h2>
    <p class="f">
      Each record has the hash of the one before it, and the HSM signs the last. This page has checked both for what it
      has read.
    </p>
    <ul class="entries">
      {page?.verdicts.map(({ hsmId, records, signedUpTo, defects }) => (
        <li key={hsmId} class="row wraps">
          <span class="m">{hsmId}</span>
          <span class={`dot ${defects === 0 ? '' : 'bad'}`}>
            {defects === 0
              ? `${groupedCountText(records, 'record')} unaltered, ${signedUpTo.toLocaleString('en')} signed`
              : groupedCountText(defects, 'defect')}
          </span>
        </li>
      ))}
    </ul>
    <Command text={VERIFY_AUDIT} />
  </section>
)

const ResetNotice = ({ call }: Readonly<{ call: Call }>): JSX.Element => {
  const { answer } = useAnswer('resets', () => call('resetRecord', {}))
  return <Losses {...resetsOf({ resetRecord: answer?.record }, timeMoves.value)} />
}

/** The audit log: operations on users and keys, refusals, and whether the log is complete. */
export const AuditRecords = ({
  call,
  ask,
  choice,
}: Readonly<{ call: Call; ask: Ask; choice: JSX.Element }>): JSX.Element => {
  useEffect(() => watchAudit(ask), [ask])
  const pages = usePages({
    version: [news.value, moment.value, unread.value].join(),
    ask: async (query) => E.right(await ask({ kind: 'audit', ...query, atMicros: moment.peek() ?? Infinity })),
  })
  return (
    <>
      <Head title="Audit" command={SHOW_AUDIT}>
        What users did to keys and users, as each HSM wrote it down. As on AWS, signing and encrypting are not in it.{' '}
        {unread.value !== undefined &&
          unread.value > 0 &&
          `${groupedCountText(unread.value, 'older record')} come when you scroll to them or search.`}
      </Head>
      <div class="bar">{choice}</div>
      <Evidence call={call} />
      <ResetNotice call={call} />
      <PageList
        state={loadable(pages.answer, workerProblem.value ?? readProblem.value)}
        name="the audit records"
        pages={pages}
        isReading={unread.value !== 0}
        heads={heads()}
        hint="Operation, user, key or response"
        label="Audit records"
        kinds={KINDS}
        cells={(row, choose) => <Cells row={row} choose={choose} />}
        pane={(row) => (
          <>
            <RecordPane row={row} call={call} />
            <Completeness page={pages.answer} />
          </>
        )}
      />
    </>
  )
}
