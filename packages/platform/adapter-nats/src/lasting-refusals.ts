import type { FeedProblem } from '@hsmlab/operator-api'
import type { Logger } from '@hsmlab/ports'
import { limitFix, limitText, type ServerRefusal } from './limits.ts'
import { serverNameOf } from './server-name.ts'

/** The refusals of a server that still hold, by the work that was refused. */
export interface LastingRefusals {
  /** Logs a new refusal. `forMillis`: it ends by itself, because nothing would show the success of that work. */
  readonly note: (work: string, refusal: ServerRefusal, forMillis?: number) => void
  readonly clear: (work: string) => void
  readonly problems: () => ReadonlyArray<FeedProblem>
}

export const limitProblem = (
  server: string,
  refusal: ServerRefusal,
): FeedProblem & Readonly<{ detail: string; fix: string }> => ({
  kind: 'limit',
  servers: [serverNameOf(server)],
  detail: `The NATS server at ${serverNameOf(server)} ${limitText(refusal)}`,
  fix: limitFix(refusal),
  ...(refusal.limit !== undefined && { setting: refusal.limit }),
})

export const lastingRefusals = (logger: Logger, server: () => string): LastingRefusals => {
  const refusals = new Map<string, Readonly<{ refusal: ServerRefusal; untilMillis: number }>>()
  const current = (): ReadonlyArray<ServerRefusal> => {
    const held = [...refusals.values()].filter(({ untilMillis }) => untilMillis > performance.now())
    return [...new Map(held.map(({ refusal }) => [refusal.limit ?? refusal.text, refusal])).values()]
  }
  return {
    note: (work, refusal, forMillis = Infinity) => {
      const isKnown = current().some(({ limit, text }) => (limit ?? text) === (refusal.limit ?? refusal.text))
      const { detail, fix } = limitProblem(server(), refusal)
      if (!isKnown) logger.log('error', `${detail} ${fix}`)
      refusals.set(work, { refusal, untilMillis: performance.now() + forMillis })
    },
    clear: (work) => void refusals.delete(work),
    problems: () => current().map((refusal) => limitProblem(server(), refusal)),
  }
}
