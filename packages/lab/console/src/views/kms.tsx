import * as E from 'fp-ts/lib/Either.js'
import { computed } from '@preact/signals'
import type { JSX } from 'preact'
import { groupedCountText } from '@hsmlab/base'
import { listGrants, listKeyStores, listKmsKeys } from '../commands.ts'
import type { Ask } from '../history/ask.ts'
import type { EncryptedResource } from '../history/encrypted.ts'
import { fromHistory, history, historyView, reading } from '../history/past.ts'
import { Command } from '../components/command.tsx'
import { Head } from '../components/head.tsx'
import { KeyLink } from '../components/key-link.tsx'
import { Why } from '../components/why.tsx'
import { commandOfMoment, pastRegionMicros } from '../region-time.ts'
import { now } from '../time.ts'
import { useAnswer } from '../use-answer.ts'
import { Loaded } from '../components/loaded.tsx'
import type { Loadable } from '../loadable.ts'
import { SearchList } from './search-list.tsx'

const kms = computed(() => historyView.value?.kms)

const kmsState = computed<Loadable<unknown>>(() =>
  history.value._tag === 'loaded' && reading.value.isKmsAway === true
    ? { _tag: 'failed', problem: 'The service region does not answer.' }
    : history.value,
)

const rows = computed(() =>
  (kms.value?.keys ?? []).map((key) => {
    const { arn, aliases, state, spec, usage, origin, description } = key
    const name = aliases[0] ?? arn.slice(arn.lastIndexOf('/') + 1)
    const store = kms.value?.keyStores.find(({ storeId }) => storeId === key.storeId)?.name
    const text = [arn, ...aliases, state, spec, usage, origin, description, store, key.storeId].join(' ').toLowerCase()
    return { id: arn, text, name, region: arn.split(':')[3], store, ...key }
  }),
)

type Row = (typeof rows.value)[number]

/** `AWS_CLOUDHSM` is the origin of keys whose material is in a CloudHSM cluster. */
const isInHsms = ({ origin }: Row): boolean => origin === 'AWS_CLOUDHSM'

/** A key may have thousands of grants. The command lists them all. */
const GRANTS_MAX = 50

const HEADS = [
  { text: 'Alias or id' },
  { text: 'Region' },
  { text: 'State' },
  { text: 'Spec', isOptional: true },
  { text: 'Store', isOptional: true },
  { text: 'Dependants', isOptional: true },
]

/** A search for the store's id lists all of its keys. */
const STORE_KEYS_MAX = 20

const StoreKeys = ({ storeId }: Readonly<{ storeId: string }>): JSX.Element => {
  const keys = rows.value.filter((key) => key.storeId === storeId)
  return (
    <p>
      {groupedCountText(keys.length, 'key')}
      {keys.slice(0, STORE_KEYS_MAX).map(({ arn, name }, i) => (
        <span key={arn}>
          {i === 0 ? ': ' : ', '}
          <KeyLink name={arn}>{name}</KeyLink>
        </span>
      ))}
      {keys.length > STORE_KEYS_MAX && ". Search for the store's id to see them all."}
    </p>
  )
}

const Stores = (): JSX.Element => (
  <section class="card pane" aria-label="Key stores">
    <h2>Key stores</h2>
    {(kms.value?.keyStores.length ?? 0) === 0 && (
      <p class="f">None. The first use of alias/hsmlab creates one in this cluster.</p>
    )}
    <ul class="entries">
      {kms.value?.keyStores.map(({ storeId, name, clusterId, connection }) => (
        <li key={storeId}>
          <div class="row">
            <b>{name}</b>
            <span class={`dot ${connection === 'CONNECTED' ? '' : 'mid'}`}>{connection}</span>
          </div>
          <Why subject="store" word={connection} />
          <p class="m f">{`${storeId} in ${clusterId}`}</p>
          <StoreKeys storeId={storeId} />
        </li>
      ))}
    </ul>
    <Command text={listKeyStores()} />
  </section>
)

type Grant = Row['grants'][number]

/** Formats the encryption context that a call must supply, such as `stage=test`. */
const pairs = (context: Readonly<Record<string, string>>): string =>
  Object.entries(context)
    .map(([name, value]) => `${name}=${value}`)
    .join(', ')

const GrantRow = ({ grant }: Readonly<{ grant: Grant }>): JSX.Element => {
  const { grantId, name, grantee, operations, retiring, contextEquals, contextSubset } = grant
  return (
    <li>
      <b>{name ?? `Grant ${grantId.slice(0, 12)}`}</b>
      <dl>
        <dt>Grantee</dt>
        <dd class="m">{grantee}</dd>
        <dt>Operations</dt>
        <dd>{operations.join(', ')}</dd>
        {contextEquals && (
          <>
            <dt>Only with the context</dt>
            <dd class="m">{pairs(contextEquals)}</dd>
          </>
        )}
        {contextSubset && (
          <>
            <dt>Only if the context has</dt>
            <dd class="m">{pairs(contextSubset)}</dd>
          </>
        )}
        <dt>May retire it</dt>
        <dd class="m">{retiring ?? 'nobody named'}</dd>
      </dl>
    </li>
  )
}

/** The grants that allow other principals to use the key. */
const Grants = ({ row }: Readonly<{ row: Row }>): JSX.Element => (
  <section class="card pane" aria-label={`Grants of ${row.name}`}>
    <h2>Grants</h2>
    {row.grants.length === 0 && <p class="f">None. The key policy and IAM alone say who may use this key.</p>}
    <ul class="entries">
      {row.grants.slice(0, GRANTS_MAX).map((grant) => (
        <GrantRow key={grant.grantId} grant={grant} />
      ))}
    </ul>
    {row.grants.length > GRANTS_MAX && <p class="f">{`${row.grants.length - GRANTS_MAX} more.`}</p>}
    <Command text={listGrants(row.arn)} />
  </section>
)

/** The key's page lists more. */
const ENCRYPTED_MAX = 50
/** Each refresh replays the logs of S3, EBS and the databases, so it runs rarely. */
const LOOK_MICROS = 10_000_000

/** `2 buckets, 1 volume`. */
const kindsText = (all: ReadonlyArray<EncryptedResource> = []): string =>
  [...new Set(all.map(({ kind }) => kind))]
    .map((kind) => groupedCountText(all.filter((each) => each.kind === kind).length, kind))
    .join(', ')

const Encrypts = ({ all }: Readonly<{ all: ReadonlyArray<EncryptedResource> }>): JSX.Element => (
  <section class="card pane" aria-label="Depends on it">
    <h2>Depends on it</h2>
    {all.length === 0 && <p class="f">No stored data and no setting.</p>}
    <ul class="entries">
      {all.slice(0, ENCRYPTED_MAX).map(({ kind, name, objects, isDefault }) => (
        <li key={`${kind} ${name}`}>
          <span class="f">{kind}</span> {name}{' '}
          <span class="f">
            {[isDefault && 'default key', objects > 0 && groupedCountText(objects, 'object')]
              .filter(Boolean)
              .join(', ')}
          </span>
        </li>
      ))}
    </ul>
    {all.length > ENCRYPTED_MAX && <p class="f">{`${all.length - ENCRYPTED_MAX} more.`}</p>}
  </section>
)

/** The KMS keys with the resources that they encrypt, and the key stores in CloudHSM clusters. */
export const Kms = ({ ask }: Readonly<{ ask: Ask }>): JSX.Element => {
  const regionMicros = pastRegionMicros.value
  const { answer: encrypted } = useAnswer(
    String(regionMicros),
    async () => E.right(await ask({ kind: 'encrypted', regionMicros })),
    `${rows.value.length} ${regionMicros ?? Math.floor(now.value / LOOK_MICROS)}`,
  )
  return (
    <>
      <Head title="KMS" command={commandOfMoment(listKmsKeys())}>
        {kmsState.value._tag === 'loaded' &&
          `${groupedCountText(rows.value.length, 'key')}, ${rows.value.filter(isInHsms).length} in your HSMs.`}
      </Head>
      {rows.value.length === 0 ? (
        <Loaded state={kmsState.value} name="the keys of KMS">
          {() => <Stores />}
        </Loaded>
      ) : (
        <SearchList
          items={rows.value}
          state={kmsState.value}
          name="the keys of KMS"
          heads={HEADS}
          hint="Alias, id, Region, store or state"
          label="KMS keys"
          kinds={[
            { value: 'all', text: 'All', count: rows.value.length },
            { value: 'hsm', text: 'In HSMs', count: rows.value.filter(isInHsms).length },
          ]}
          isOf={isInHsms}
          cells={(row, choose) => (
            <>
              <td class="wide cut">
                <KeyLink name={row.arn}>{row.name}</KeyLink>
              </td>
              <td>{row.region}</td>
              <td class="answer">
                <button type="button" class="plain cut" onClick={choose}>
                  {row.state}
                </button>
              </td>
              <td class="opt">{row.spec}</td>
              <td class="opt cut" title={row.store}>
                {row.store ?? (row.origin === 'EXTERNAL' ? 'KMS, imported' : 'KMS')}
              </td>
              <td class="opt cut action">{encrypted === undefined ? '…' : kindsText(encrypted.get(row.arn))}</td>
            </>
          )}
          pane={(row) => (
            <>
              <section class="card pane" aria-label={row.name}>
                <h2>{row.name}</h2>
                <p class="m f">{row.arn}</p>
                <p>{`${row.spec}, ${row.usage}, ${row.state}`}</p>
                <p>{`In ${row.region}${row.store === undefined ? '' : `, in the key store ${row.store}`}`}</p>
                <Why subject="kmsKey" word={row.state} />
                {row.description !== '' && <p>{row.description}</p>}
                <KeyLink name={row.arn}>Its history, its policy, and what depends on it</KeyLink>
              </section>
              <Loaded state={fromHistory(encrypted)} name="the encrypted resources">
                {(byKey) => <Encrypts all={byKey.get(row.arn) ?? []} />}
              </Loaded>
              <Grants row={row} />
              <Stores />
            </>
          )}
        />
      )}
    </>
  )
}
