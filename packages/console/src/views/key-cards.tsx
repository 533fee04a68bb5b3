import type { ComponentChildren, JSX } from 'preact'
import type { KeyHistory, HistoryHsmKey, HistoryKmsKey } from '@hsmlab/inspect/replay'
import { KeyLink, WithKeyLinks } from '../components/key-link.tsx'
import { Why } from '../components/why.tsx'
import { timeOf } from '../region-time.ts'
import { counted } from '../texts.ts'

/** A labelled value. Renders nothing if the value is empty. */
const Fact = ({ name, children }: Readonly<{ name: string; children: ComponentChildren }>): JSX.Element | undefined =>
  children === '' || children === false ? undefined : (
    <>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </>
  )

const Deleted = ({ atMicros }: Readonly<{ atMicros: number | undefined }>): JSX.Element => (
  <Fact name="Deleted">{atMicros !== undefined && <span class="bad">{timeOf(atMicros)}</span>}</Fact>
)

/** KMS has checked that a policy is JSON. */
const indented = (policy: string): string => JSON.stringify(JSON.parse(policy), undefined, 2)

const KmsCard = ({
  it,
  material,
}: Readonly<{ it: HistoryKmsKey; material: HistoryHsmKey | undefined }>): JSX.Element => (
  <section class="card pane" aria-label="Key in KMS">
    <h2>Key in KMS</h2>
    <p class="m">{it.name}</p>
    <dl>
      <Fact name="Aliases">{it.aliases.join(', ')}</Fact>
      <Fact name="Description">{it.description}</Fact>
      <Fact name="State">{it.state}</Fact>
      <Deleted atMicros={it.deletedAtMicros} />
      <Fact name="Spec">{it.spec}</Fact>
      <Fact name="Usage">{it.usage}</Fact>
      <Fact name="Origin">{it.origin}</Fact>
      <Fact name="Key in the HSMs">
        {material !== undefined && <KeyLink name={`${material.clusterId}/${material.name}`}>{material.name}</KeyLink>}
      </Fact>
    </dl>
    <Why subject="kmsKey" word={it.state} />
    {it.policy !== '' && (
      <details>
        <summary>Key policy</summary>
        <pre tabIndex={0}>{indented(it.policy)}</pre>
      </details>
    )}
    {it.grants.length > 0 && (
      <details>
        <summary>{counted(it.grants.length, 'grant')}</summary>
        <ul class="entries">
          {it.grants.map(({ grantId, grantee, operations }) => (
            <li key={grantId}>
              <span class="m">{grantee}</span> <span class="f">{operations.join(', ')}</span>
            </li>
          ))}
        </ul>
      </details>
    )}
  </section>
)

/** Converts CKA_WRAP_WITH_TRUSTED to `wrap-with-trusted`. */
const cliNameOf = (attribute: string): string => attribute.replace('CKA_', '').toLowerCase().replaceAll('_', '-')

const HsmCard = ({ it, kmsKey }: Readonly<{ it: HistoryHsmKey; kmsKey: HistoryKmsKey | undefined }>): JSX.Element => {
  const attributes = Object.entries(it.attributes)
  const those = attributes.flatMap(([name, value]) => (value === true ? cliNameOf(name) : []))
  return (
    <section class="card pane" aria-label={`Key ${it.name} in ${it.clusterId}`}>
      <h2>Key in the HSMs</h2>
      <p class="m">{it.name}</p>
      <dl>
        <Fact name="Label">{it.label !== kmsKey?.name && it.label}</Fact>
        <Fact name="Id">{it.id}</Fact>
        <Fact name="Algorithm">{it.algorithm}</Fact>
        <Fact name="Owner">{it.owner}</Fact>
        <Fact name="Shared with">{it.sharedWith.join(', ')}</Fact>
        <Fact name="Cluster">{it.clusterId}</Fact>
        <Fact name="On">{it.hsms.join(', ') || 'no HSM'}</Fact>
        <Deleted atMicros={it.deletedAtMicros} />
        <Fact name="Key in KMS">
          {kmsKey !== undefined && <KeyLink name={kmsKey.name}>{kmsKey.aliases[0] ?? kmsKey.name}</KeyLink>}
        </Fact>
        <Fact name="Attributes">{those.join(', ')}</Fact>
      </dl>
      {attributes.length > 0 && (
        <details>
          <summary>All attributes, false ones too</summary>
          <pre tabIndex={0}>{attributes.map(([name, value]) => `${name} ${value}`).join('\n')}</pre>
        </details>
      )}
    </section>
  )
}

const Dependants = ({ history, omitted }: Readonly<{ history: KeyHistory; omitted: number }>): JSX.Element => (
  <section class="card pane" aria-label="Dependants">
    <h2>What would be lost with it</h2>
    {history.dependants.length === 0 ? (
      <p class="f">No object, volume, snapshot, database, trail or wrapped key depends on it.</p>
    ) : (
      <ul class="dependants" tabIndex={0}>
        {history.dependants.map(({ kind, name }) => (
          <li key={`${kind} ${name}`}>
            <span class="f">{kind}</span> {kind === 'wrapped key' ? <WithKeyLinks text={name} /> : name}
          </li>
        ))}
      </ul>
    )}
    {omitted > 0 && <p class="f">{`${omitted.toLocaleString('en')} more. The command lists all.`}</p>}
  </section>
)

/** The current state of the keys in a key history, and the resources that depend on them. */
export const KeyCards = ({
  history,
  omittedDependants,
}: Readonly<{ history: KeyHistory; omittedDependants: number }>): JSX.Element => {
  const kmsKeys = history.keys.filter((key) => key.kind === 'kms')
  const hsmKeys = history.keys.filter((key) => key.kind === 'hsm')
  return (
    <div class="key-cards">
      {kmsKeys.map((key) => (
        <KmsCard key={key.name} it={key} material={hsmKeys[0]} />
      ))}
      {hsmKeys.map((key) => (
        <HsmCard key={`${key.clusterId} ${key.name}`} it={key} kmsKey={kmsKeys[0]} />
      ))}
      <Dependants history={history} omitted={omittedDependants} />
    </div>
  )
}
