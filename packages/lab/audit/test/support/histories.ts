import { fc } from '@fast-check/ava'
import type { HsmId } from '@hsmlab/domain'
import { FIRST, SECOND } from './memory-logs.ts'
import * as S from './script.ts'

const ACTS = [
  'open',
  'open own',
  'login',
  'logout',
  'finalize',
  'generate',
  'unlabelled',
  'rename',
  'delete',
  'insert again',
  'wrap',
  'wrap',
  'session key',
  'session key',
  'use',
  'setting',
  'refusal',
  'boot',
  'kms',
  'alias',
  'calls',
] as const
export const acts = fc.array(
  fc.record({
    act: fc.constantFrom(...ACTS),
    hsmId: fc.constantFrom(FIRST, SECOND),
    session: fc.integer({ min: 1, max: 3 }),
    pick: fc.nat(9),
  }),
  { minLength: 80, maxLength: 400, size: 'max' },
)
type Acts = typeof acts extends fc.Arbitrary<infer A> ? A : never

/** A history that HSMs can write: only a session without a user logs in, and only keys that exist are used. */
export const scriptOf = (all: Acts): S.Script => {
  const users = new Map([FIRST, SECOND].map((hsmId) => [`${hsmId} 1`, 'user1']))
  const keys = new Map<number, ReturnType<typeof S.record>>()
  let handles = 0
  return all.flatMap(({ act, hsmId, session, pick }, index): S.Script => {
    const [id, other] = [`${hsmId} ${session}`, hsmId === FIRST ? SECOND : FIRST]
    const on = (type: string, data: object = {}, where: HsmId = hsmId) => S.hsm(type, { session, ...data }, where)
    const [username, key] = [users.get(id), [...keys.values()].at(-1 - (pick % 3))]
    const store = (type: string, record: ReturnType<typeof S.record>): S.Script => {
      keys.set(record.handle, record)
      const origin = pick % 2 === 0 ? { source: 'peer', session: 0 } : {}
      return [on(type, { what: 'attributes', record }), on('KeyInserted', { record, ...origin }, other)]
    }
    switch (act) {
      case 'open':
      case 'open own':
        return username === undefined ? [on(act === 'open' ? 'ChannelOpened' : 'OwnChannelOpened')] : []
      case 'login':
        if (username !== undefined) return []
        users.set(id, `user${pick}`)
        return [on('LoginSucceeded', S.user(`user${pick}`))]
      case 'logout':
      case 'finalize':
        users.delete(id)
        return username === undefined
          ? []
          : [on(act === 'logout' ? 'LoggedOut' : 'ApplicationFinalized', S.user(username))]
      case 'generate':
      case 'unlabelled':
        return store('KeyGenerated', S.record(++handles, act === 'generate' ? `key ${index}` : ''))
      case 'rename':
        return key === undefined ? [] : store('KeyChanged', S.record(key.handle, `name ${index}`, {}, index + 2))
      case 'delete':
        return key !== undefined && keys.delete(key.handle)
          ? [S.destroy(key.handle), S.destroy(key.handle, SECOND)]
          : []
      case 'insert again':
        return key === undefined ? [] : [on('KeyInserted', { record: key })]
      case 'wrap':
        return key === undefined
          ? []
          : [on('KeyWrapped', { handle: key.handle, through: [...keys.keys()][0], aesWrap: true })]
      case 'session key':
        return ['SessionKeyGenerated', 'SessionKeyDestroyed'].map((type, at) =>
          on(type, { handle: (handles += 1 - at), keyType: 31 }),
        )
      case 'use':
        return key === undefined ? [] : [S.use(key.handle)]
      case 'setting':
        return pick < 3 ? [on('MtlsLevelSet', { ...S.user('admin', 'admin'), level: 'cluster' })] : []
      case 'refusal':
        return [on('LoginRefused', { ...S.user('bob'), hsmReturn: 163 })]
      case 'boot':
        if (pick > 2) return []
        for (const each of [1, 2, 3]) users.delete(`${hsmId} ${each}`)
        return [
          on('HsmBooted', { bootCounter: index }),
          ...[1, 2, 3].map((each) => on('ChannelOpened', { session: each })),
        ]
      case 'kms':
        return [S.kms('KeyDisabled')]
      case 'alias':
        return [S.kms('AliasPointed', { ...S.ALIAS, aliasArn: `${S.ALIAS.aliasArn}${pick}` })]
      case 'calls':
        return [S.calls(1 + (pick % 3))]
    }
  })
}
