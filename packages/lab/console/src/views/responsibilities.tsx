import * as E from 'fp-ts/lib/Either.js'
import type { JSX } from 'preact'
import { type Cell, SERVICES } from '@hsmlab/learn'
import type { LocalError } from '@hsmlab/operator-api'
import { RESPONSIBILITIES } from '../commands.ts'
import type { Call } from '../operator/http-calls.ts'
import type { Ask } from '../history/ask.ts'
import { news } from '../history/past.ts'
import { actionsInView } from '../learning.ts'
import { status } from '../live.ts'
import { Head } from '../components/head.tsx'
import { Loaded } from '../components/loaded.tsx'
import { useAnswer } from '../use-answer.ts'

const TextCell = ({ cell }: Readonly<{ cell: Cell }>): JSX.Element => (
  <td>
    {cell.map(({ text, by }, i) => (
      <span key={i} class={by === undefined ? '' : `by ${by}`}>
        {text}
      </span>
    ))}
  </td>
)

/** The number of records in the audit log. */
const auditRecordsOf = async (call: Call): Promise<E.Either<LocalError, number>> => {
  const answer = await call('auditHeads', {})
  return E.isLeft(answer) ? answer : E.right(answer.right.heads.reduce((sum, { head }) => sum + head.length, 0))
}

/** Compares CloudHSM, KMS key stores and KMS, with figures from the running instance. */
export const Responsibilities = ({
  call,
  ask,
  list,
}: Readonly<{ call: Call; ask: Ask; list: JSX.Element }>): JSX.Element => {
  const backups = actionsInView.value.filter(({ what }) => what._tag === 'BackupTaken').length
  const current = status.value
  const positions = current?.clusters.flatMap(({ hsms }) => hsms.map(({ position }) => position)).join()
  const { state } = useAnswer(
    '',
    async () => {
      const records = await auditRecordsOf(call)
      if (E.isLeft(records)) return records
      return E.right(
        current && (await ask({ kind: 'responsibilities', status: current, backups, auditRecords: records.right })),
      )
    },
    `${news.value} ${positions} ${backups}`,
  )
  return (
    <>
      <Head title="Who is responsible for what" command={RESPONSIBILITIES}>
        CloudHSM gives you machines, KMS a service. The small print shows the values of this hsmlab.
      </Head>
      <div class="learn who">
        {list}
        <Loaded state={state} name="the figures">
          {(rows) => (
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
                  {rows?.map(({ title, figure, cloudHsm, keyStore, kms }) => (
                    <tr key={title}>
                      <th scope="row">
                        <b>{title}</b>
                        <small>{figure}</small>
                      </th>
                      <TextCell cell={cloudHsm} />
                      <TextCell cell={keyStore} />
                      <TextCell cell={kms} />
                    </tr>
                  ))}
                </tbody>
              </table>
            </div>
          )}
        </Loaded>
      </div>
    </>
  )
}
