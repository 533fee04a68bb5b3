import type { JSX } from 'preact'
import { historyView } from '../history/past.ts'
import type { HistoryView } from '../history/history-view.ts'
import { Why } from '../components/why.tsx'
import { hrefOf } from '../route.ts'

type Store = NonNullable<HistoryView['kms']>['keyStores'][number]

export const storesOf = (clusterId: string): ReadonlyArray<Store> =>
  (historyView.value?.kms?.keyStores ?? []).filter((store) => store.clusterId === clusterId)

/** A key store of KMS, under the zones of its cluster. */
export const KeyStore = ({ store: { name, connection } }: Readonly<{ store: Store }>): JSX.Element => (
  <section class="store card" aria-label={`Key store ${name}`}>
    <div class="row wraps">
      <span>
        <b>
          KMS key store <a href={hrefOf('kms')}>{name}</a>
        </b>{' '}
        <span class="f">connects to the HSMs itself, as the user kmsuser</span>
      </span>
      <span class={`dot ${connection === 'CONNECTED' ? '' : 'mid'}`}>{connection}</span>
    </div>
    <Why subject="store" word={connection} />
  </section>
)
