import type { ComponentChildren, JSX } from 'preact'
import {
  extractableText,
  type KeyHistory,
  type HistoryHsmKey,
  type HistoryKmsKey,
  quorumText,
} from '@hsmlab/audit/replay'
import { groupedCountText } from '@hsmlab/base'
import { WithKeyLinks } from '../components/key-link.tsx'
import { Why } from '../components/why.tsx'
import { dateAndClock } from '../time-text.ts'

/** A labelled value. Renders nothing if the value is empty. */
const Fact = ({ name, children }: Readonly<{ name: string; children: ComponentChildren }>): JSX.Element | undefined =>
  children === '' || children === false ? undefined : (
    <>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </>
  )

const Deleted = ({ atMicros }: Readonly<{ atMicros: number | undefined }>): JSX.Element => (
  <Fact name="Deleted">{atMicros !== undefined && <span class="bad">{dateAndClock(atMicros)}</span>}</Fact>
)

/** KMS has checked that a policy is JSON. */
const indented = (policy: string): string => JSON.stringify(JSON.parse(policy), undefined, 2)

const InKms = ({ it }: Readonly<{ it: HistoryKmsKey }>): JSX.Element => (
  <section aria-label="Key in KMS">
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
        <summary>{groupedCountText(it.grants.length, 'grant')}</summary>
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

/** The facts that may differ between the halves of a pair, or between the copies in several clusters. */
const factsOf = (key: HistoryHsmKey): Readonly<Record<string, string>> => ({
  Label: key.label,
  Id: key.id,
  Owner: key.owner,
  'Shared with': key.sharedWith.join(', '),
  Value: extractableText(key),
  Approval: quorumText(key),
  Attributes: Object.entries(key.attributes)
    .flatMap(([name, value]) => (value === true ? cliNameOf(name) : []))
    .join(', '),
})

const isSame = (keys: ReadonlyArray<HistoryHsmKey>, name: string): boolean =>
  new Set(keys.map((key) => factsOf(key)[name])).size === 1

const Facts = ({ of, names }: Readonly<{ of: HistoryHsmKey; names: ReadonlyArray<string> }>): JSX.Element => (
  <>
    {names.map((name) => (
      <Fact key={name} name={name}>
        {factsOf(of)[name]}
      </Fact>
    ))}
  </>
)

/** One handle with its copies. A fact that differs between clusters is listed for each of them. */
const Half = ({
  copies,
  common,
}: Readonly<{ copies: ReadonlyArray<HistoryHsmKey>; common: ReadonlyArray<string> }>): JSX.Element | undefined => {
  const [first] = copies
  if (first === undefined) return undefined
  const own = Object.keys(factsOf(first)).filter((name) => !common.includes(name))
  const same = own.filter((name) => isSame(copies, name))
  return (
    <div>
      <p>
        <b>{first.algorithm}</b> <span class="m f">{first.name}</span>
      </p>
      <dl>
        <Facts of={first} names={same} />
        {copies.map((copy) => (
          <div key={copy.clusterId} class="pair">
            <Fact name="Cluster">
              {copy.clusterId} <span class="f">{`on ${copy.hsms.join(', ') || 'no HSM'}`}</span>
            </Fact>
            <Deleted atMicros={copy.deletedAtMicros} />
            <Facts of={copy} names={own.filter((name) => !same.includes(name))} />
          </div>
        ))}
      </dl>
    </div>
  )
}

const attributesText = ({ clusterId, name, attributes }: HistoryHsmKey): string =>
  [`${clusterId}/${name}`, ...Object.entries(attributes).map((entry) => entry.join(' '))].join('\n')

const InHsms = ({ keys }: Readonly<{ keys: ReadonlyArray<HistoryHsmKey> }>): JSX.Element | undefined => {
  const [first] = keys
  if (first === undefined) return undefined
  const common = Object.keys(factsOf(first)).filter((name) => isSame(keys, name))
  return (
    <section aria-label="Key in the HSMs">
      <h2>Key in the HSMs</h2>
      <dl>
        <Facts of={first} names={common} />
      </dl>
      {[...new Set(keys.map(({ name }) => name))].map((handle) => (
        <Half key={handle} copies={keys.filter(({ name }) => name === handle)} common={common} />
      ))}
      <details>
        <summary>All attributes, false ones too</summary>
        <pre tabIndex={0}>{keys.map(attributesText).join('\n\n')}</pre>
      </details>
    </section>
  )
}

const Dependants = ({ history, omitted }: Readonly<{ history: KeyHistory; omitted: number }>): JSX.Element => (
  <section aria-label="Dependants">
    <h2>What depends on it</h2>
    {history.dependants.length === 0 ? (
      <p class="f">
        {history.broken.length === 0
          ? 'No resource or wrapped key depends on it.'
          : 'The logs that can be read show no dependant.'}
      </p>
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
export const KeyCard = ({
  history,
  omittedDependants,
}: Readonly<{ history: KeyHistory; omittedDependants: number }>): JSX.Element => (
  <div class="card pane key-card">
    {history.keys.map((key) => key.kind === 'kms' && <InKms key={key.name} it={key} />)}
    <InHsms keys={history.keys.filter((key) => key.kind === 'hsm')} />
    <Dependants history={history} omitted={omittedDependants} />
  </div>
)
