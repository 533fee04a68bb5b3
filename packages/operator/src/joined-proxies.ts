import * as E from 'fp-ts/lib/Either.js'
import { joinedTraffic } from '@hsmlab/protocol/local'
import type { Answer, ProxyHandle } from './parts.ts'

/** Several client proxies as one. A proxy that is away adds nothing; a question fails only if none answers. */
export const joinedProxies = (proxies: ReadonlyArray<ProxyHandle>): ProxyHandle => {
  const ofAll = async <A>(ask: (proxy: ProxyHandle) => Answer<A>, join: (each: ReadonlyArray<A>) => A): Answer<A> => {
    const answers = await Promise.all(proxies.map(ask))
    const given = answers.flatMap((answer) => (E.isRight(answer) ? [answer.right] : []))
    return (given.length === 0 ? answers[0] : undefined) ?? E.right(join(given))
  }
  return {
    traffic: async () => joinedTraffic(await Promise.all(proxies.map((proxy) => proxy.traffic()))),
    logProblems: async () => (await Promise.all(proxies.map((proxy) => proxy.logProblems()))).flat(),
    calls: () =>
      ofAll(
        (proxy) => proxy.calls(),
        (each) => ({ calls: each.flatMap(({ calls }) => calls) }),
      ),
    lose: (what) =>
      ofAll(
        (proxy) => proxy.lose(what),
        (each) => ({ programs: each.reduce((sum, { programs }) => sum + programs, 0) }),
      ),
  }
}
