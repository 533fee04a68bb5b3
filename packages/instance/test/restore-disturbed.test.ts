/** Disturbs a restore at each of its calls, and then checks the instance against the test's own list of acknowledged keys. */
import assert from 'node:assert/strict'
import test from 'ava'
import { keyItem, type Script, type ScriptedInstance } from './support/scripted-restore.ts'
import { type Attempt, FAILURE, tryRestore, usualInstance } from './support/try-restore.ts'

const DISTURBANCES = [
  'fails',
  'fails from then on',
  'loses its response',
  'is interrupted',
  'is killed',
  'meets a new key',
  'meets a new KMS key',
] as const
type Disturbance = (typeof DISTURBANCES)[number]

const SETUPS = {
  'a key': { request: { key: 'deleted' }, instance: {} },
  'a cluster with a key store': { request: {}, instance: {} },
  'the latest backup of four HSMs': { request: { backup: 'latest' }, instance: { hsms: 4, store: '' } },
  'one HSM with a key store': { request: {}, instance: { hsms: 1 } },
} as const

const keysIn = ({ items }: ScriptedInstance['original']): ReadonlyArray<string> =>
  items.flatMap(({ name }) => name ?? [])
const working = (instance: ScriptedInstance) => instance.living().filter(({ hsms }) => Object.keys(hsms).length > 0)

/** Resolves to the attempt, and to the keys that the instance has acknowledged. */
const disturb = async (instance: ScriptedInstance, request: object, how: Disturbance, nth: number) => {
  const acknowledged = ['kept', 'later']
  const generate = (clusterId: string | undefined): void => {
    const cluster = working(instance).find((each) => each.clusterId === clusterId)
    if (cluster === undefined) return
    cluster.items = [...cluster.items, keyItem('meanwhile', 9)]
    acknowledged.push('meanwhile')
  }
  let [count, denied] = [0, '']
  const attempt = await tryRestore(instance, request, ({ interrupt, kill }): Script => async (name, effect) => {
    if (name === denied) return FAILURE
    if ((count += 1) !== nth) return effect()
    if (how === 'fails from then on') denied = name
    if (how.startsWith('fails')) return FAILURE
    if (how === 'meets a new key') generate('original')
    if (how === 'meets a new KMS key' && instance.store?.ConnectionState === 'CONNECTED')
      generate(instance.store.CloudHsmClusterId)
    if (how === 'is interrupted') interrupt()
    const response = effect()
    return how === 'is killed' ? kill() : how === 'loses its response' ? FAILURE : response
  })
  return { attempt, acknowledged, isReached: count >= nth }
}

const assertNothingLost = (
  instance: ScriptedInstance,
  acknowledged: ReadonlyArray<string>,
  attempts: ReadonlyArray<Attempt>,
): void => {
  const present = working(instance).flatMap(keysIn)
  const isUnchecked = attempts.some(({ warnings }) => warnings.some((text) => text.includes('may be lost')))
  const known = [...present, ...attempts.flatMap(({ named }) => named), ...(isUnchecked ? ['meanwhile'] : [])]
  assert.deepEqual(
    acknowledged.filter((label) => !known.includes(label)),
    [],
    'keys are lost in silence',
  )
  assert.deepEqual(instance.unaudited, [], 'an HSM was deleted before the audit sink had its records')
  assert.ok(
    working(instance).some(({ clusterId }) => clusterId === instance.usedId),
    "the clients' cluster has no HSM",
  )
}

for (const [title, { request, instance: options }] of Object.entries(SETUPS)) {
  for (const how of DISTURBANCES) {
    test(`a restore of ${title} that ${how} at any call loses nothing in silence, and the next one succeeds`, async (t) => {
      const outcomes = new Set<string>()
      for (let nth = 1; ; nth += 1) {
        const instance = usualInstance(options)
        const hsmCount = Object.keys(instance.original.hsms).length
        const { attempt, acknowledged, isReached } = await disturb(instance, request, how, nth)
        if (!isReached) break
        const said = [attempt.problem?.message, ...attempt.warnings].join('\n')
        const isKilled = attempt.result === undefined && attempt.problem === undefined
        const isTidy = (): boolean => instance.living().length === 1 && instance.living()[0]?.tags.length === 0
        try {
          assertNothingLost(instance, acknowledged, [attempt])
          if (!isKilled && !isTidy())
            assert.match(said, /remains|may be left|not removed|again to finish|still has the tags/)
          if (isTidy()) assert.doesNotMatch(said, /not removed/)
          if (attempt.problem !== undefined && isTidy()) assert.equal(instance.usedId, 'original')
          // After its last change, the same command would be a new restore.
          const isDone = isTidy() && (attempt.result !== undefined || instance.usedId !== 'original')
          const next = isDone ? attempt : await tryRestore(instance, request)
          assert.equal(next.problem, undefined)
          assertNothingLost(instance, acknowledged, [attempt, next])
          const [cluster = instance.original] = instance.living()
          assert.ok(isTidy() && cluster.clusterId === instance.usedId, 'one ordinary cluster is left')
          assert.equal(
            Object.keys(cluster.hsms).length,
            instance.store && !('key' in request) ? Math.max(2, hsmCount) : hsmCount,
          )
          assert.deepEqual(
            keysIn(cluster)
              .filter((label) => label !== 'meanwhile')
              .toSorted(),
            ['deleted', 'kept', ...('key' in request ? ['later'] : [])],
          )
          const { CloudHsmClusterId = cluster.clusterId, ConnectionState = 'CONNECTED' } = instance.store ?? {}
          assert.equal(CloudHsmClusterId, cluster.clusterId)
          if (ConnectionState !== 'CONNECTED') assert.match(said, /kms connect-custom-key-store/)
        } catch (cause) {
          throw new Error(`call ${nth}: ${String(cause)}\n${attempt.output.join(', ')}\n${said}`, { cause })
        }
        outcomes.add(attempt.problem?.code ?? (isKilled ? 'killed' : 'restored'))
      }
      const isHarmless = how.startsWith('meets') && ('key' in request || (how.includes('KMS') && 'store' in options))
      t.true(outcomes.has(how === 'is killed' ? 'killed' : 'restored'))
      t.is(outcomes.size > 1, !isHarmless && how !== 'is killed', [...outcomes].join())
    })
  }
}
