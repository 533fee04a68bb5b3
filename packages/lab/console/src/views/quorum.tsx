import { useEffect } from 'preact/hooks'
import type { JSX } from 'preact'
import { handleText } from '@hsmlab/domain'
import { inCluster, LIST_QUORUM_VALUES, listTokens } from '../commands.ts'
import type { Call } from '../operator/http-calls.ts'
import { clusterOfHsm, historyView } from '../history/past.ts'
import type { ClusterView } from '../history/user-views.ts'
import { holders } from '../holding-hsms.ts'
import { Command } from '../components/command.tsx'
import { Holders } from '../components/holders.tsx'
import { KeyLink } from '../components/key-link.tsx'
import { Why } from '../components/why.tsx'
import { quorumTokens, type SpreadToken, watchQuorumTokens } from '../quorum-tokens.ts'
import { isLive } from '../time.ts'
import { Loaded } from '../components/loaded.tsx'
import { ClusterLine } from '../components/cluster-name.tsx'
import { hasSeveralClusters } from '../selected-cluster.ts'

/** A number on which the HSMs agree, or `inconsistent`. */
const Agreed = ({ value, unit = '' }: Readonly<{ value: number | 'inconsistent'; unit?: string }>): JSX.Element =>
  value === 'inconsistent' ? <span class="bad">inconsistent</span> : <>{`${value}${unit}`}</>

const Values = ({ cluster }: Readonly<{ cluster: ClusterView }>): JSX.Element => (
  <dl>
    {(['user', 'quorum', 'cluster'] as const).map((service) => (
      <div key={service} class="pair">
        <dt>{service}</dt>
        <dd>
          <Agreed value={cluster.quorum[service]} />
        </dd>
      </div>
    ))}
    <div class="pair">
      <dt>a token is valid for</dt>
      <dd>
        <Agreed value={cluster.timeouts.generated} unit=" s" />, approved{' '}
        <Agreed value={cluster.timeouts.approved} unit=" s" />
      </dd>
    </div>
  </dl>
)

const TokenRow = ({ token }: Readonly<{ token: SpreadToken }>): JSX.Element => {
  const { username, service, key, required, approvals, approvers, seconds, hsmIds } = token
  return (
    <li>
      <div class="row">
        <span>
          <b>{username}</b> {service} {key !== 0 && <KeyLink name={handleText(key)} />}
        </span>
        <Holders hsms={holders.value} has={new Set(hsmIds)} />
      </div>
      <p class={approvals >= required ? '' : 'moved'}>
        {approvals >= required
          ? `approved by ${approvers.join(', ')}, not used yet`
          : `waits for ${required} approvals`}
      </p>
      <small class="f">{`ends in ${seconds} s, or with the login`}</small>
    </li>
  )
}

const clusterOf = ({ hsmIds: [hsmId = ''] }: SpreadToken): string | undefined => clusterOfHsm.value.get(hsmId)

const TokenList = ({ tokens }: Readonly<{ tokens: ReadonlyArray<SpreadToken> }>): JSX.Element =>
  tokens.length === 0 ? (
    <p class="f">Nobody waits for an approval.</p>
  ) : (
    <ul class="entries">
      {tokens.map((token) => (
        <TokenRow key={`${clusterOf(token)} ${token.username} ${token.service} ${token.key}`} token={token} />
      ))}
    </ul>
  )

const Tokens = ({ clusterId }: Readonly<{ clusterId: string }>): JSX.Element => (
  <>
    <h2>Tokens</h2>
    <Loaded state={quorumTokens.value} name="the tokens">
      {(tokens) => <TokenList tokens={tokens.filter((token) => clusterOf(token) === clusterId)} />}
    </Loaded>
    <Command text={inCluster(listTokens(), hasSeveralClusters.value ? clusterId : undefined)} />
  </>
)

/** The quorum values of one cluster for admin operations, and the tokens that currently wait for approval. */
export const Quorum = ({ clusterId, call }: Readonly<{ clusterId: string; call: Call }>): JSX.Element => {
  const cluster = historyView.value?.inClusters.find((each) => each.clusterId === clusterId)
  useEffect(() => watchQuorumTokens(call), [call])
  return (
    <section class="card pane" aria-label="Quorum">
      <h2>Quorum: admins who must approve</h2>
      <Why subject="figures" word="quorum" />
      <ClusterLine clusterId={clusterId} />
      {cluster && <Values cluster={cluster} />}
      <Command text={inCluster(LIST_QUORUM_VALUES, hasSeveralClusters.value ? clusterId : undefined)} />
      {isLive.value ? (
        <Tokens clusterId={clusterId} />
      ) : (
        <p class="f">Tokens are only in the memory of HSMs: the past has none.</p>
      )}
    </section>
  )
}
