import type { Model, World } from './model-lab.ts'

/** The bugs that can be planted into the job, with the rank and the beginning of the id of the finding that each must cause. */
export const JOB_BUGS = {
  'deletes the record before it stores the new one': [1, 'loses-data/s3-object/record'],
  'takes a failed lookup for a missing master key': [1, 'loses-data/s3-object/master'],
  'uploads the empty output of a failed encryption': [1, 'loses-data/s3-object/record'],
  'stores plain text when encryption fails': [2, 'work-missing/s3-object/record:changed'],
  'ignores a failed upload': [2, 'work-missing/s3-object/record'],
  'has no timeout': [3, 'hangs/time-out'],
  'keeps a lock after an error': [3, 'hangs/error'],
  'crashes after an error': [3, 'crashes/error'],
  'retries without a pause': [3, 'retry-storm/error'],
  'cannot resume unfinished work': [3, 'no-recovery/second-run'],
  'repeats CreateKey without a lookup': [4, 'leaves-more/kms-key/orders'],
  'leaves a temporary object with a random name': [4, 'leaves-more/s3-object'],
  'does not retry': [5, 'fails/aws-retry'],
  'uses a new key at once': [5, 'fails/stale'],
} as const

/** Choices that do not make a program right or wrong. */
export type Style = Readonly<{
  attempts: number
  backoff: number
  timeout: number
  hasLog: boolean
  keyFirst: boolean
  variant: number
}>

export const STYLE: Style = { attempts: 4, backoff: 50, timeout: 1000, hasLog: false, keyFirst: false, variant: 0 }

export const retrying =
  ({ sleep }: World, { attempts, backoff }: Style, bug?: keyof typeof JOB_BUGS) =>
  async <A>(work: () => Promise<A>): Promise<A> => {
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await work()
      } catch (error) {
        if (bug === 'keeps a lock after an error') await new Promise(() => undefined)
        if (bug === 'retries without a pause') continue
        const isFinal = bug === 'uses a new key at once' && (error as Error).message === 'NotFound'
        if (bug === 'does not retry' || isFinal || attempt === attempts) throw error
        await sleep(backoff * 2 ** attempt)
      }
    }
  }

/** A job that ensures a master key and a KMS key, and replaces an encrypted record. */
export const job = (style: Style, bug?: keyof typeof JOB_BUGS): Model => {
  const work = async (world: World) => {
    const { objects, keys, fresh } = world
    const retry = retrying(world, style, bug)
    const call = <A>(name: string, effect: () => A) =>
      world.call(name, effect, bug === 'has no timeout' ? undefined : style.timeout)
    const put = (name: string, content: string) => retry(() => call('s3:PutObject', () => objects.set(name, content)))
    const remove = (name: string) => retry(() => call('s3:DeleteObject', () => objects.delete(name)))
    const swallowedBy = <A>(own: typeof bug, fallback: A, result: Promise<A>) =>
      bug === own ? result.catch(() => fallback) : result

    const ensureKey = async () => {
      const create = () => call('kms:CreateKey', () => keys.push({ name: 'orders', id: fresh() }))
      if (bug === 'repeats CreateKey without a lookup') await retry(create)
      else await retry(async () => (await call('kms:ListKeys', () => keys.length)) || create())
      await retry(() => call('kms:DescribeKey', () => keys[0]))
    }
    const replaceRecord = async () => {
      const lookup = retry(() => call('s3:HeadObject', () => objects.has('master')))
      if (!(await swallowedBy('takes a failed lookup for a missing master key', false, lookup)))
        await put('master', `m${fresh()}`)
      const temporary = bug === 'leaves a temporary object with a random name' ? `tmp-${fresh()}` : 'tmp'
      if (bug === 'cannot resume unfinished work' && objects.has(temporary)) throw new Error('busy')
      await put(temporary, 'in progress')
      const encrypted = retry(() => call('kms:Encrypt', () => `ciphertext ${fresh()}`.padEnd(40)))
      const emptied = swallowedBy('uploads the empty output of a failed encryption', '', encrypted)
      const record = await swallowedBy('stores plain text when encryption fails', 'card', emptied)
      if (bug === 'deletes the record before it stores the new one') await remove('record')
      await swallowedBy<unknown>('ignores a failed upload', undefined, put('record', record))
      await remove(temporary)
    }
    for (const step of style.keyFirst ? [ensureKey, replaceRecord] : [replaceRecord, ensureKey]) await step()
    if (style.hasLog) await retry(() => call('s3:CopyObject', () => objects.set('log', `finished ${fresh()}`)))
  }
  return {
    objects: { master: 'first', record: 'old ciphertext', other: 'untouched' },
    command: (world) => (bug === 'crashes after an error' ? work(world).catch(() => 'SIGSEGV') : work(world)),
  }
}

export const SERVER_BUGS = {
  'keeps a broken connection': [3, 'no-recovery/error'],
  'keeps one broken connection in its pool': [3, 'no-recovery/error'],
  'caches a failed start-up': [3, 'no-recovery/error'],
  'has no timeout': [3, 'hangs/time-out'],
  'exits at a failed start-up call': [5, 'fails/start-up'],
} as const

/** A server that answers a failed call with an error, and does not retry it. */
export const server = (style: Style, bug?: keyof typeof SERVER_BUGS): Model => ({
  objects: {},
  server: async (world) => {
    const call = (name: string) => world.call(name, () => true, bug === 'has no timeout' ? undefined : style.timeout)
    const first = call('kms:GetPublicKey')
    let hasKey = await (bug === 'exits at a failed start-up call' ? first : first.catch(() => false))
    const pool = Array.from({ length: bug === 'keeps one broken connection in its pool' ? 4 : 1 }, () => ({
      isBroken: false,
    }))
    let turn = 0
    return async () => {
      const connection = pool[(turn += 1) % pool.length] ?? { isBroken: true }
      if (connection.isBroken || (!hasKey && bug === 'caches a failed start-up')) throw new Error('503')
      hasKey ||= await call('kms:GetPublicKey')
      await call('kms:Sign').catch((error: unknown) => {
        connection.isBroken = bug?.startsWith('keeps') === true
        throw error
      })
    }
  },
})
