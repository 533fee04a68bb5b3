import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { systemReason } from '@hsmlab/adapter-node/local'
import type { CallResult } from '@hsmlab/operator-api'
import { writeLogsToMake } from '../link/logs-to-make.ts'
import { emptyHomes } from './empty-homes.ts'
import { changeRoster, type HostsDeps } from './hosts-deps.ts'
import type { Member } from './members.ts'
import { refuse } from './refusals.ts'
import { removeFiles } from './service-files.ts'

/** Describes the data that is lost with a service, for the services whose data is not replicated. */
const ONLY_COPY: Readonly<Record<string, string>> = {
  region: 'all KMS keys, buckets, volumes, databases, trails, alarms and IAM changes',
  controller: 'all clusters with their keys, all backups and all networks',
}

const resultText = ({ service, title }: Member): string => {
  if (service.isClient === true) return `${title} is forgotten, with its counts of key uses.`
  if (service.zone !== undefined) return `${title} runs here again, without its HSMs. The controller replaces them.`
  const lost = ONLY_COPY[title]
  return lost === undefined
    ? `${title} runs here again, and rebuilds the audit log from the HSMs. To see whether all is back: hsmlab audit verify`
    : `${title} runs here again, without its data. Lost: ${lost}.`
}

/** Prepares a start on this host, except for a client proxy. The loss is recorded first, so that no crash can hide it. */
const prepare = async (
  { instance: { paths }, links, ledger }: HostsDeps,
  { service, title }: Member,
): CallResult<void> => {
  if (service.zone !== undefined) return emptyHomes(paths, links(), service.zone)
  const seen = ledger.lastSeen(title)
  const missing = Object.entries(seen?.records ?? {}).flatMap(([log, records]) =>
    records > 0 ? [{ log, records }] : [],
  )
  try {
    await ledger.recordLoss({
      service: title,
      kind: 'forgotten',
      missing,
      ...(seen && { lastSeenMicros: seen.atMicros }),
    })
    if (service.isClient === true) return E.right(undefined)
    await removeFiles(paths.root, service)
    // The next `hsmlab up` then creates a ready-made cluster again.
    if (title === 'controller') await rm(join(paths.root, 'ready-made'), { force: true })
    // The audit sink treats a missing log as damaged, and rebuilds it.
    await writeLogsToMake(paths.root, service, title in ONLY_COPY ? (service.logFolders ?? []) : [])
    return E.right(undefined)
  } catch (cause) {
    return refuse('FolderUnavailable', `${paths.root} cannot be written: ${systemReason(cause)}.`)
  }
}

/** Removes a service whose host is lost, and starts it on this host unless it is a client proxy. Right: the message for the user. */
export const forgetService = async (deps: HostsDeps, member: Member, discardsData: boolean): CallResult<string> => {
  const { service, title, isElsewhere } = member
  if (!isElsewhere) return refuse('NotElsewhere', `${title} has not joined from another host.`)
  if (title in ONLY_COPY && !discardsData) {
    return refuse(
      'NotPossibleHere',
      `No other service has the logs of ${title}. With a backup of its data folder, run on any host: hsmlab join --restore\nWithout one, this gives up ${ONLY_COPY[title]}: hsmlab forget ${title} --discard-data`,
    )
  }
  const link = deps.links().of(title)
  if (await link?.answers()) {
    return refuse('StillRunning', `${title} runs on ${link?.address}. Stop it there: hsmlab down`)
  }
  const prepared = await prepare(deps, member)
  if (E.isLeft(prepared)) return prepared
  const kept = await changeRoster(deps, ({ joined, forgotten, settledMicros }) => ({
    joined: joined.filter((each) => each.title !== title),
    forgotten: service.isClient === true ? [...forgotten, title] : forgotten,
    settledMicros: { ...settledMicros, [title]: Math.max(settledMicros?.[title] ?? 0, systemClock.wallMicros()) },
  }))
  if (E.isLeft(kept)) return kept
  deps.links().of(title)?.close()
  deps.logger.log('warn', 'a service on another host was given up', { service: title })
  if (service.isClient !== true) await deps.home?.start(service)
  deps.notify()
  return E.right(resultText(member))
}
