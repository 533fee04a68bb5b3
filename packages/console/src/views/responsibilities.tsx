import * as E from 'fp-ts/lib/Either.js'
import { useSignal, useSignalEffect } from '@preact/signals'
import { useEffect, useMemo, useRef } from 'preact/hooks'
import type { JSX } from 'preact'
import { type Cell, SERVICES } from '@hsmlab/learn'
import { RESPONSIBILITIES } from '../commands.ts'
import type { Call } from '../operator/http-calls.ts'
import type { Ask } from '../history/ask.ts'
import { news } from '../history/past.ts'
import type { Answers } from '../history/questions.ts'
import { inTurns } from '../in-turns.ts'
import { actionsInView } from '../learning.ts'
import { status } from '../live.ts'
import { Head } from '../components/head.tsx'

const Words = ({ cell }: Readonly<{ cell: Cell }>): JSX.Element => (
  <td>
    {cell.map(({ text, by }, i) => (
      <span key={i} class={by === undefined ? '' : `by ${by}`}>
        {text}
      </span>
    ))}
  </td>
)

/** Number of records in the audit log. */
const useAuditRecords = (call: Call): number => {
  const records = useSignal(0)
  const position = status.value?.clusters.flatMap(({ hsms }) => hsms.map((hsm) => hsm.position)).join()
  useEffect(() => {
    const count = async (): Promise<void> => {
      const answer = await call('auditHeads', {})
      if (E.isRight(answer)) records.value = answer.right.heads.reduce((sum, { head }) => sum + head.length, 0)
    }
    void count()
  }, [call, position])
  return records.value
}

/** Compares CloudHSM, KMS key stores and KMS, with figures from the running instance. */
export const Responsibilities = ({
  call,
  ask,
  list,
}: Readonly<{ call: Call; ask: Ask; list: JSX.Element }>): JSX.Element => {
  const auditRecords = useAuditRecords(call)
  const backups = actionsInView.value.filter(({ what }) => what._tag === 'BackupTaken').length
  const rows = useSignal<Answers['responsibilities']>([])
  const figures = useRef({ backups, auditRecords })
  figures.current = { backups, auditRecords }
  const refresh = useMemo(
    () =>
      inTurns(async () => {
        const current = status.peek()
        if (current !== undefined)
          rows.value = await ask({ kind: 'responsibilities', status: current, ...figures.current })
      }),
    [ask],
  )
  useSignalEffect(() => {
    void [news.value, status.value]
    refresh()
  })
  return (
    <>
      <Head title="Who is responsible for what" command={RESPONSIBILITIES}>
        CloudHSM gives you machines, KMS a service. The small print shows the values of this hsmlab.
      </Head>
      <div class="learn who">
        {list}
        <div class="card duties" tabIndex={0} role="region" aria-label="Responsibilities">
          <table>
            <thead>
              <tr>
                <td>
                  <small class="f">filled is yours, outlined is AWS's</small>
                </td>
                {SERVICES.map(({ name, about }) => (
                  <th key={name} scope="col">
                    <b>{name}</b>
                    <small>{about}</small>
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {rows.value.map(({ title, figure, cloudHsm, keyStore, kms }) => (
                <tr key={title}>
                  <th scope="row">
                    <b>{title}</b>
                    <small>{figure}</small>
                  </th>
                  <Words cell={cloudHsm} />
                  <Words cell={keyStore} />
                  <Words cell={kms} />
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      </div>
    </>
  )
}
