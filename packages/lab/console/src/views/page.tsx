import type { ComponentChildren, JSX } from 'preact'
import { hsmNow } from '../clusters-in-view.ts'
import { healthOf } from '../diagnosis-texts.ts'
import { PRINT_ADDRESS, UP } from '../commands.ts'
import type { Call } from '../operator/http-calls.ts'
import { healProblem } from '../heal.ts'
import type { Ask } from '../history/ask.ts'
import { history, historyProblem, historyView, isBehind } from '../history/past.ts'
import { connection, status } from '../live.ts'
import { ExplainButton } from '../components/why.tsx'
import { subject, view } from '../route.ts'
import { isLive } from '../time.ts'
import { Loaded } from '../components/loaded.tsx'
import { Alarms } from './alarms.tsx'
import { Audit } from './audit.tsx'
import { Aws } from './aws.tsx'
import { Backups } from './backups.tsx'
import { BreakMenu } from './break-menu.tsx'
import { Calls } from './calls.tsx'
import { Findings } from './findings.tsx'
import { Key } from './key.tsx'
import { Keys } from './keys.tsx'
import { Kms } from './kms.tsx'
import { Learn } from './learn.tsx'
import { Metrics } from './metrics.tsx'
import { Refusals } from './refusals.tsx'
import { Region } from './region.tsx'
import { Scenarios } from './scenarios.tsx'
import { ScopeBar } from './scope-bar.tsx'
import { TimeBar } from './time-bar.tsx'
import { Users } from './users.tsx'
import { ViewMenu } from './view-menu.tsx'

const PROBLEMS = {
  connecting: 'Connecting …',
  lost: `hsmlab does not answer. This page reconnects when it runs again: ${UP}\nIf its port has changed, open the address that this command prints: ${PRINT_ADDRESS}`,
  refused: `This browser has no token of this hsmlab, and a link with a code works only once. Open the address that this command prints: ${PRINT_ADDRESS}`,
} as const

/** The current health, shown in all views. Screen readers announce changes. */
const Health = (): JSX.Element | undefined => {
  if (status.value === undefined) return undefined
  if (connection.value !== 'live') return <span class="dot low">no connection</span>
  const { diagnosis, clusters, controllerAway } = status.value
  const health = healthOf(
    diagnosis,
    controllerAway === true ? undefined : clusters.flatMap(({ hsms }) => hsms.map(hsmNow)),
  )
  return (
    health && (
      <span class={`dot ${health.tone}`} title={health.text}>{`${isLive.value ? '' : 'now: '}${health.text}`}</span>
    )
  )
}

export const Page = ({
  call,
  ask,
  notice,
}: Readonly<{ call: Call; ask: Ask; notice: ComponentChildren }>): JSX.Element => (
  <>
    <header>
      <strong>hsmlab</strong>
      <ViewMenu />
      <span class="health">
        <span role="status">
          <Health />
        </span>
        <ExplainButton />
      </span>
    </header>
    <main class={connection.value === 'live' ? '' : 'stale'} aria-busy={isBehind.value}>
      {notice}
      {connection.value !== 'live' && (
        <p class="notice lines offline" role="alert">
          {PROBLEMS[connection.value]}
        </p>
      )}
      {connection.value === 'live' && historyView.value !== undefined && historyProblem.value !== undefined && (
        <p class="notice lines" role="alert">{`The history may be outdated. ${historyProblem.value}`}</p>
      )}
      {healProblem.value !== undefined && (
        <p class="notice lines" role="alert">{`The fault was not healed: ${healProblem.value}`}</p>
      )}
      <ScopeBar />
      {view.value === 'region' && <Region call={call} />}
      {view.value === 'keys' && <Keys ask={ask} call={call} />}
      {view.value === 'key' && <Key key={subject.value} name={subject.value} call={call} ask={ask} />}
      {view.value === 'users' && <Users call={call} ask={ask} />}
      {view.value === 'audit' && <Audit call={call} ask={ask} />}
      {view.value === 'findings' && <Findings call={call} />}
      {view.value === 'kms' && <Kms ask={ask} />}
      {view.value === 'aws' && <Aws call={call} ask={ask} />}
      {view.value === 'backups' && <Backups call={call} />}
      {view.value === 'calls' && <Calls call={call} />}
      {view.value === 'refusals' && <Refusals call={call} />}
      {view.value === 'metrics' && <Metrics call={call} />}
      {view.value === 'alarms' && <Alarms call={call} />}
      {view.value === 'learn' && (
        <Loaded state={history.value} name="your progress">
          {() => <Learn call={call} ask={ask} />}
        </Loaded>
      )}
      {view.value === 'scenarios' && <Scenarios call={call} />}
    </main>
    <TimeBar ask={ask} />
    <BreakMenu call={call} />
  </>
)
