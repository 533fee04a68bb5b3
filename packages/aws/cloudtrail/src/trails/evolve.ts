import { canonicalText, sortedEntries } from '@hsmlab/aws-kit'
import { withoutTags, withTags } from '@hsmlab/domain/cluster'
import type { Fact } from '@hsmlab/event-sourcing'
import type { TrailEvent, TrailEventOf } from './events.ts'
import { type Chain, type Trail, type TrailState } from './state.ts'

const changeTrail = ({ trails }: TrailState, arn: string, change: (trail: Trail) => Partial<Trail>): void => {
  const trail = trails.get(arn)
  if (trail !== undefined) trails.set(arn, { ...trail, ...change(trail) })
}

export const chainOf = ({ chains, digestsFrom }: Trail, region: string): Chain =>
  chains.get(region) ?? { beganAt: digestsFrom, files: [] }

/** Delivered files are queued for a digest only if the trail has log file validation enabled. */
const withFiles = (trail: Trail, { files }: TrailEventOf<'LogFilesDelivered'>): Trail['chains'] => {
  const chains = new Map(trail.chains)
  if (!trail.settings.isValidated) return chains
  for (const { region, file } of files) {
    const chain = chainOf({ ...trail, chains }, region)
    chains.set(region, { ...chain, files: [...chain.files, file] })
  }
  return chains
}

const evolveTrail = (state: TrailState, at: number, event: TrailEvent): void => {
  switch (event.type) {
    case 'TrailCreated': {
      const { type: _, ...created } = event
      state.trails.set(event.arn, { ...created, isLogging: false, next: 0, digestsFrom: at, chains: new Map() })
      return
    }
    case 'TrailUpdated':
      return changeTrail(state, event.arn, ({ settings, chains }) => ({
        settings: event.settings,
        // Disabling validation ends the digest chain, and enabling it starts a new chain.
        ...(settings.isValidated === event.settings.isValidated ? { chains } : { chains: new Map(), digestsFrom: at }),
      }))
    case 'TrailLogGroupSet': {
      const { groupArn, roleArn } = event
      return changeTrail(state, event.arn, () => ({ logGroup: { groupArn, roleArn } }))
    }
    case 'TrailDeleted':
      state.trails.delete(event.arn)
      return
    case 'TrailTagged':
      return changeTrail(state, event.arn, ({ tags }) => ({ tags: withTags(tags, event.tags) }))
    case 'TrailUntagged':
      return changeTrail(state, event.arn, ({ tags }) => ({ tags: withoutTags(tags, event.tagKeys) }))
    case 'SelectorsPut':
      return changeTrail(state, event.arn, () => ({
        selectors: { isAdvanced: event.isAdvanced, text: event.selectors },
      }))
    case 'LoggingStarted':
      return changeTrail(state, event.arn, () => ({
        isLogging: true,
        startedAt: at,
        digestsFrom: at,
        next: event.from,
        chains: new Map(),
      }))
    case 'LoggingStopped':
      return changeTrail(state, event.arn, () => ({ isLogging: false, stoppedAt: at }))
    case 'HistoryLost': {
      const { type: _, ...loss } = event
      state.losses.push({ ...loss, atMicros: at })
      return
    }
    case 'LogRepaired': {
      const { type: _, ...repair } = event
      state.repairs.push({ ...repair, atMicros: at })
      return
    }
    case 'HistoryClosed':
      state.historyLength = event.length
      return
    case 'SigningKeyMade': {
      const { type: _, ...key } = event
      state.signingKeys.set(event.region, { ...key, madeAt: at })
      return
    }
    default:
  }
}

const evolveDelivery = (state: TrailState, at: number, event: TrailEvent): void => {
  switch (event.type) {
    case 'LogFilesDelivered':
      return changeTrail(state, event.arn, (trail) => ({
        next: event.next,
        chains: withFiles(trail, event),
        ...(event.files.length === 0 ? {} : { logs: { succeededAt: at, attemptedAt: at } }),
      }))
    case 'DigestDelivered':
      return changeTrail(state, event.arn, (trail) => {
        const { digest, region } = event
        return {
          chains: new Map(trail.chains).set(region, { beganAt: digest.endAt, files: [], last: digest }),
          digests: { succeededAt: at, attemptedAt: at },
        }
      })
    case 'DeliveryFailed': {
      const failed = { attemptedAt: at, error: event.error }
      return changeTrail(state, event.arn, ({ logs, digests }) =>
        event.what === 'log' ? { logs: { ...logs, ...failed } } : { digests: { ...digests, ...failed } },
      )
    }
    default:
  }
}

/** Applies one fact to `state` in place, and returns `state`. */
export const evolveTrails = (state: TrailState, { at, event }: Fact<TrailEvent>): TrailState => {
  evolveTrail(state, at, event)
  evolveDelivery(state, at, event)
  return state
}

/** The state as text. Two states are equal if and only if their texts are. */
export const canonicalTrails = ({ trails, signingKeys, losses, repairs, historyLength }: TrailState): string =>
  canonicalText({
    trails: sortedEntries(trails).map(([arn, trail]) => [arn, { ...trail, chains: sortedEntries(trail.chains) }]),
    signingKeys: sortedEntries(signingKeys),
    losses,
    repairs,
    historyLength,
  })
