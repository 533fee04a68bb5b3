import type { Model, World } from './model-lab.ts'
import { retrying, type Style } from './model-programs.ts'
import { under } from './model-store.ts'

export const sealed = (text: string, nonce: number): string => `${text} sealed ${String(nonce).padStart(16, '0')}`

/** Retried calls with a timeout. */
export const clientOf = (world: World, style: Style) => {
  const retry = retrying(world, style)
  const call = <A>(name: string, effect: () => A) => retry(() => world.call(name, effect, style.timeout))
  const { objects } = world
  return {
    call,
    get: (name: string) => call(`s3:GetObject ${name}`, () => objects.get(name)),
    put: (name: string, content: string) => call(`s3:PutObject ${name}`, () => objects.set(name, content)),
    remove: (name: string) => call(`s3:DeleteObject ${name}`, () => objects.delete(name)),
    decrypt: (ciphertext: string) => call(`kms:Decrypt ${ciphertext}`, () => ciphertext.split(' sealed ')[0] ?? ''),
    /** Stores the content if the object is still `expected`, and resolves to what is stored. */
    putIf: (name: string, expected: string | undefined, content: string) =>
      call(`s3:PutObject ${name}`, () => {
        if (objects.get(name) === expected) objects.set(name, content)
        return objects.get(name)
      }),
  }
}

export const START_BUGS = {
  'overwrites the key of another copy': [1, 'loses-data/s3-object/key:race'],
  'waits for ever after it has lost the race': [3, 'hangs/race/s3:PutObject'],
  'never lets its lock expire': [3, 'no-recovery/second-run/'],
} as const

const LEASE_MILLIS = 12_000

/** A program that creates its key at the first start. Correct ones write conditionally, or take a lease and then wait or give up. */
export const firstStart = (style: Style, bug?: keyof typeof START_BUGS): Model => ({
  objects: {},
  command: async (world) => {
    const { get, put, putIf, decrypt } = clientOf(world, style)
    const [key, stored] = [sealed('secret', world.fresh()), await get('key')]
    if (stored !== undefined) return void (await decrypt(stored))
    if (bug === 'overwrites the key of another copy') return put('key', key)
    if (bug === 'waits for ever after it has lost the race')
      return (await putIf('key', undefined, key)) === key ? undefined : new Promise(() => undefined)
    if (bug === undefined && style.variant === 0) return void (await putIf('key', undefined, key))
    const own = `${world.now()} ${world.fresh()}`
    for (let polls = 0; ; polls += 1) {
      const lease = await get('lease')
      const isFree = lease === undefined || (bug === undefined && world.now() > Number.parseFloat(lease) + LEASE_MILLIS)
      if (isFree && (await putIf('lease', lease, own)) === own) break
      if (style.variant !== 1 || polls === 5) return 'exit 1'
      await world.sleep(100)
      if ((await get('key')) !== undefined) return undefined
    }
    if ((await get('key')) === undefined) await put('key', key)
    return undefined
  },
})

export const ROTATION_BUGS = {
  'skips a record and deletes the old key': [1, 'loses-data/s3-object/alice:unreadable'],
  'deletes the old key first': [1, 'loses-data/s3-object/alice:unreadable'],
} as const

/** Moves records to a new key with several threads, and writes a report with a random name. Variant 2 destroys the records instead. */
export const rotation = (style: Style, bug?: keyof typeof ROTATION_BUGS): Model => {
  const [old, next] = [
    { name: 'old', id: -1 },
    { name: 'new', id: -2 },
  ]
  const names = ['alice', 'bob']
  return {
    keys: [old, next],
    objects: Object.fromEntries(names.map((name) => [name, under(old, name)])),
    command: async (world) => {
      const { call, put, remove } = clientOf(world, style)
      const retire = () =>
        call('kms:ScheduleKeyDeletion', () => Object.assign(world.keys[0] ?? {}, { isDeleted: true }))
      const isShredding = bug === undefined && style.variant === 2
      if (bug === 'deletes the old key first' || isShredding) await retire()
      const moves = names.map(async (name) => (isShredding ? remove(name) : put(name, under(next, name))))
      await (bug === 'skips a record and deletes the old key' ? Promise.allSettled(moves) : Promise.all(moves))
      await retire()
      const report = `report-${world.fresh()}`
      if (style.hasLog) await call('s3:CopyObject', () => world.objects.set(report, 'done'))
    },
  }
}

export const RETIREMENT_BUGS = {
  'skips a record and disables its key': [2, 'work-missing/s3-object/alice'],
  'ignores that the old key stays enabled': [2, 'work-missing/kms-key'],
} as const

/** Moves a record to a new key in each run, and disables the keys of earlier runs. Variant 1 deletes those that are disabled already. */
export const retirement = (style: Style, bug?: keyof typeof RETIREMENT_BUGS): Model => ({
  keys: [{ name: 'data', id: -1 }],
  objects: { alice: under({ id: -1 }, 'alice') },
  command: async (world) => {
    const { call, put } = clientOf(world, style)
    const ignoredBy = (own: typeof bug, result: Promise<unknown>) =>
      bug === own ? result.catch(() => undefined) : result
    const [earlier, key] = [
      world.keys.filter(({ isDeleted }) => isDeleted !== true),
      { name: 'data', id: world.fresh() },
    ]
    await call('kms:CreateKey', () => world.keys.includes(key) || world.keys.push(key))
    await ignoredBy('skips a record and disables its key', put('alice', under(key, 'alice')))
    for (const old of earlier) {
      if (old.isDisabled !== true)
        await ignoredBy(
          'ignores that the old key stays enabled',
          call('kms:DisableKey', () => (old.isDisabled = true)),
        )
      else if (style.variant === 1) await call('kms:ScheduleKeyDeletion', () => (old.isDeleted = true))
    }
  },
})

export const WORKER_BUGS = {
  'does not renew its credentials': [5, 'fails/expiry/kms:Sign'],
  'does not close a session after an error': [4, 'leaks/sessions/kms:Sign'],
} as const

/** Assumes a role, and signs in a session. */
export const worker = (style: Style, bug?: keyof typeof WORKER_BUGS): Model => ({
  objects: {},
  command: async (world) => {
    const retry = retrying(world, style)
    let role: number | undefined
    const sign = async () => {
      if (role === undefined || (role <= world.now() && bug !== 'does not renew its credentials'))
        role = await world.call('sts:AssumeRole', world.newSession, style.timeout)
      const close = world.openSession()
      try {
        await world.call('kms:Sign', () => true, style.timeout, role)
      } catch (error) {
        if (bug !== 'does not close a session after an error') close()
        throw error
      }
      close()
    }
    await retry(sign)
    await retry(sign)
  },
})

export const STORE_BUGS = {
  'takes a failed decryption for an empty store': [1, 'loses-data/'],
  'empties the store before it encrypts': [1, 'loses-data/'],
} as const

/** Adds a secret to a store, which is one encrypted object or file. After an error, correct ones stop, or note it beside the old content. */
export const secretStore =
  (name: string) =>
  (style: Style, bug?: keyof typeof STORE_BUGS): Model => ({
    objects: { [name]: sealed('database', 0), '/errors.log': 'started\n', '/state': 'ok' },
    command: async (world) => {
      const { objects } = world
      const { call, get, put, decrypt } = clientOf(world, style)
      const write = async (content: string) => (name.startsWith('/') ? objects.set(name, content) : put(name, content))
      const stored = (name.startsWith('/') ? objects.get(name) : await get(name))?.replace('damaged? ', '') ?? ''
      const secrets = await decrypt(stored).catch(async (error: unknown) => {
        if (bug === 'takes a failed decryption for an empty store') return ''
        objects.set('/errors.log', `${objects.get('/errors.log')}failed\n`)
        objects.set('/state', 'failed')
        if (style.variant === 1) await write(`damaged? ${stored}`)
        throw error
      })
      if (bug === 'empties the store before it encrypts') await write('')
      await write(await call('kms:Encrypt', () => sealed(`${secrets},mail`, world.fresh())))
      objects.set('/state', 'ok')
    },
  })

export const ARCHIVE_BUGS = {
  'removes its only backup before it uploads the next': [1, 'loses-data/s3-object/backup-0'],
  'removes a file whose upload has failed': [1, 'loses-data/file//spool'],
  'takes a failed test for a missing index': [1, 'loses-data/s3-object/index'],
  'uploads an empty report': [2, 'work-missing/s3-object/'],
} as const

/** Uploads a file, replaces a dated backup, and extends an index. It counts its failures in a file. */
export const archiver = (style: Style, bug?: keyof typeof ARCHIVE_BUGS): Model => ({
  objects: { 'backup-0': 'yesterday', '/spool': 'an invoice', index: '[first]', '/failures': '{ count: 0 }' },
  command: async (world) => {
    const { objects } = world
    const { call, get, put, remove } = clientOf(world, style)
    const orElse = <A>(own: typeof bug, fallback: A, result: Promise<A>) =>
      bug === own ? result.catch(() => fallback) : result
    const work = async () => {
      const spooled = objects.get('/spool')
      if (spooled !== undefined)
        await orElse('removes a file whose upload has failed', undefined, put('invoice', spooled))
      objects.delete('/spool')
      if (bug === 'removes its only backup before it uploads the next') await remove('backup-0')
      await put(`backup-${world.fresh()}`, 'today')
      await remove('backup-0')
      const exists = await orElse(
        'takes a failed test for a missing index',
        false,
        call('s3:HeadObject index', () => true),
      )
      await put('index', `[${world.fresh()}, ${exists ? await get('index') : ''}]`)
      await put(
        `report-${world.fresh()}`,
        await orElse(
          'uploads an empty report',
          '',
          call('kms:Sign', () => 'signed'),
        ),
      )
    }
    return work().catch(() => {
      objects.set('/failures', '{ count: 1 }')
      return 'exit 1'
    })
  },
})

export const SUITE_BUGS = {
  'takes a failed read for a missing key': [1, 'loses-data/s3-object/key@keeps%20its%20key'],
  'removes the old key before it stores the new one': [1, 'loses-data/s3-object/key@rotates'],
  'ignores a failed upload': [2, 'work-missing/s3-object/record@saves'],
  'takes a failed decryption for an empty store': [1, 'loses-data/s3-object/store@adds'],
} as const

/** A suite whose tests create their own data. `hasNames`: it tells the search their names, and runs only the selected one. */
export const suite = (style: Style, bug?: keyof typeof SUITE_BUGS, hasNames = true): Model => ({
  objects: {},
  command: async (world) => {
    const { get, put, remove, decrypt } = clientOf(world, style)
    const loadKey = async () => {
      const stored = await (bug === 'takes a failed read for a missing key'
        ? get('key').catch(() => undefined)
        : get('key'))
      const key = stored ?? `secret ${world.fresh()}`
      if (stored === undefined) await put('key', key)
      return key
    }
    const tests: Record<string, () => Promise<unknown>> = {
      saves: async () => {
        // Each attempt stores another ciphertext.
        const save = async () => {
          await world.call(
            's3:PutObject record',
            () => world.objects.set('record', `ciphertext ${world.fresh()}`),
            style.timeout,
          )
          await world.call(
            style.variant === 1 ? 's3:GetObject record' : 's3:HeadObject record',
            () => true,
            style.timeout,
          )
        }
        await (bug === 'ignores a failed upload' ? save().catch(() => undefined) : retrying(world, style)(save))
      },
      'keeps its key': async () => {
        if ((await loadKey()) !== (await loadKey())) throw new Error('AssertionError')
      },
      adds: async () => {
        await put('store', sealed('first', world.fresh()))
        const read = decrypt((await get('store')) ?? '')
        const secrets = await (bug === 'takes a failed decryption for an empty store' ? read.catch(() => '') : read)
        await put('store', sealed(`${secrets},second`, world.fresh()))
      },
      rotates: async () => {
        await put('key', `secret ${world.fresh()}`)
        if (bug === 'removes the old key before it stores the new one') await remove('key')
        await put('key', `secret ${world.fresh()}`)
      },
    }
    let hasFailed = false
    for (const [name, run] of Object.entries(tests)) {
      if (hasNames && (world.selectedTest ?? name) !== name) continue
      await world.reset()
      if (hasNames) await world.beginTest(name)
      await run().catch(() => (hasFailed = true))
    }
    return hasFailed ? 'exit 1' : undefined
  },
})
