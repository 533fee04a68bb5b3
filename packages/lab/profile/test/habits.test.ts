import test from 'ava'
import { seededRandom } from '@hsmlab/ports/memory'
import { sumOf } from '../src/rules/usage.ts'
import { profiled, times, type World } from './model-programs.ts'

/** Generates programs with planted habits and careful programs, and compares the warnings with the list of what was planted. */

type Between = (least: number, most: number) => number
type Model = (world: World, name: string, between: Between) => void

/** A process that has logged in, and has found key 0. */
const ready = (world: World, name: string, sessions = 1) => {
  const own = world.start(name)
  times(sessions, own.open)
  own.login()
  own.find(0)
  return own
}

const CAREFUL: Readonly<Record<string, Model>> = {
  'a pool that stays open': (world, name, between) => {
    const own = ready(world, name, between(1, 200))
    times(between(0, 500), () => own.sign())
    own.kill()
  },
  'a pool that grows with the first requests': (world, name, between) => {
    const own = ready(world, name)
    times(between(20, 64), () => [own.open(), own.sign()])
    times(between(200, 500), () => own.sign())
  },
  'a session for each operation': (world, name, between) => {
    const own = ready(world, name)
    times(between(20, 400), () => [own.open(), own.sign(), own.close()])
  },
  'one search for each of many keys': (world, name, between) => {
    const own = ready(world, name)
    times(between(20, 200), (key) => [own.find(key + 1), own.sign()])
  },
  'repeated searches at start-up': (world, name, between) => {
    const own = ready(world, name, 50)
    times(between(20, 200), () => own.find(0))
    times(between(20, 100), () => own.sign())
  },
  'a cache that expires': (world, name, between) => {
    const own = ready(world, name)
    times(between(10, 30), () => [own.find(0), own.login(), times(between(10, 40), () => own.sign())])
  },
  'concurrent workers': (world, name, between) => {
    for (const own of Array.from({ length: between(12, 40) }, () => world.start(name)))
      times(1, () => [own.open(), own.login(), own.find(0), own.sign()])
  },
  'session keys that are destroyed in a batch': (world, name, between) => {
    const [own, count] = [ready(world, name), between(30, 1500)]
    times(count, () => [own.generate(), own.sign()])
    times(count, own.destroy)
  },
  'session keys that end with short sessions': (world, name, between) => {
    const own = ready(world, name)
    times(between(5, 20), () => [own.open(), times(30, () => [own.generate(), own.sign()]), own.closeWithKeys(30)])
  },
  'session keys that end with the only session': (world, name, between) => {
    const [own, count] = [ready(world, name), between(20, 1500)]
    times(count, () => [own.generate(), own.sign()])
    if (between(0, 1) === 0) own.closeAll()
    else own.closeWithKeys(count)
    times(between(0, 60), own.generate)
  },
  'a cache of session keys beside short sessions': (world, name, between) => {
    const own = ready(world, name)
    times(between(20, 200), own.generate)
    times(between(20, 100), () => [own.open(), own.generate(), own.sign(), own.closeWithKeys(1)])
  },
  'tests that log in and search after each reset': (world, name, between) =>
    times(between(11, 40), () => {
      const own = world.start(name, ['C_Initialize'])
      times(between(1, 40), own.open)
      times(1, () => [own.login(), own.find(0), own.sign(), times(3, () => own.sign('CKR_DEVICE_ERROR'))])
      times(3, () => world.aws('kms:Verify', 0, 'KMSInternalException'))
      world.reset()
      own.kill()
    }),
  'a library that restores its login': (world, name, between) => {
    ready(world, name).kill()
    times(between(11, 40), () => {
      const own = world.start(name, ['C_Initialize', 'C_OpenSession', 'C_Login', 'C_FindObjectsInit'])
      times(1, () => [own.sign(), own.kill()])
    })
  },
  'workers that each stay below the quota of their instance': (world, name) =>
    world.inEachInstance(() => times(30, () => world.profiler.quotaMeter.count({ name, perSecond: 50, scope: 'a' }))),
  'workers that each keep a pool in their instance': (world, name) =>
    world.inEachInstance(() => ready(world, name, 200).sign()),
  'threads that back off together': (world, name, between) => {
    const threads = between(1, 32)
    const own = ready(world, name, threads)
    times(between(3, 10), (round) => [times(threads, () => own.sign('CKR_DEVICE_ERROR')), world.sleep(2 ** round)])
    own.sign()
  },
  'threads that share a few sessions or one AWS request, and back off with jitter': (world, name, between) => {
    const [own, input, threads] = [ready(world, name, between(1, 4)), between(1, 1e9), between(16, 64)]
    const starts = Array.from({ length: threads }, () => {
      let millis = 0
      return [0, 50, 100, 200, 400].map((pause) => (millis += between(pause, 2 * pause)))
    })
    let now = 0
    for (const start of starts.flat().toSorted((a, b) => a - b)) {
      world.sleep(start - now)
      now = start
      own.sign('CKR_DEVICE_ERROR')
      world.aws('kms:GenerateDataKey', input, 'ThrottlingException')
    }
  },
  'patient retries': (world, name, between) => {
    const [own, input] = [ready(world, name), between(1, 1e9)]
    times(between(20, 600), (round) => [
      own.sign('CKR_DEVICE_ERROR'),
      world.aws('kms:Sign', input, 'KMSInternalException'),
      world.sleep(Math.min(1000, 2 ** round)),
    ])
  },
  'failures for different items': (world, name, between) => {
    const [own, first] = [ready(world, name), between(1, 1e9)]
    times(between(20, 2000), (item) => [
      own.verify('CKR_SIGNATURE_INVALID'),
      world.aws('s3:HeadObject', first + item, 'NotFound'),
    ])
  },
  'a rate below the quota, in several Regions': (world, name, between) => {
    times(between(5, 20), () => {
      for (const region of ['a', 'b', 'c']) world.profiler.quotaMeter.count({ name, perSecond: 5, scope: region })
      world.sleep(between(340, 500))
    })
  },
}

/** The rules that each model breaks. The subject of its warnings is its name, or else `subject`. */
const PLANTED: ReadonlyArray<Readonly<{ rules: ReadonlyArray<string>; subject?: string; run: Model }>> = [
  {
    rules: ['repeated-search'],
    run: (world, name, between) => {
      const [threads, keys] = [between(1, 16), between(1, 5)]
      const own = ready(world, name, threads)
      times(between(20, 100), (round) => [
        times(threads, () => own.find(round % keys)),
        times(threads, () => own.sign()),
      ])
    },
  },
  {
    rules: ['repeated-login'],
    run: (world, name, between) => {
      const own = ready(world, name)
      times(between(11, 300), () => [own.login(), own.sign(), own.verify(), times(9, own.laterPart)])
    },
  },
  {
    rules: ['repeated-login', 'repeated-search'],
    run: (world, name, between) =>
      times(between(11, 50), () => {
        const own = ready(world, name)
        own.sign()
        if (between(0, 1) === 0) own.finalize()
        own.kill()
      }),
  },
  {
    rules: ['session-leak'],
    run: (world, name, between) => {
      const [own, every] = [ready(world, name), between(1, 10)]
      times(between(20, 90), () => [own.open(), times(every, () => own.sign())])
      ;[own.finalize, own.kill, own.closeAll, world.reset, () => undefined][between(0, 4)]?.()
    },
  },
  { rules: ['session-leak'], run: (world, name, between) => ready(world, name, between(256, 1024)).sign() },
  {
    rules: ['session-key-leak'],
    run: (world, name, between) => {
      const own = ready(world, name)
      times(between(20, 300), () => [own.generate(), own.sign()])
      ;[world.reset, own.finalize, own.kill][between(0, 2)]?.()
    },
  },
  {
    rules: ['session-key-leak'],
    run: (world, name, between) => {
      const [own, closed] = [ready(world, name, 2), between(0, 300)]
      times(closed, () => [own.generate(), own.sign()])
      own.closeWithKeys(closed)
      times(between(20, 60), () => [own.generate(), own.open(), own.generate(), own.sign(), own.closeWithKeys(1)])
    },
  },
  {
    rules: ['repeated-login'],
    run: (world, name, between) =>
      world.inEachInstance((index) => {
        const own = ready(world, name)
        times(index === 0 ? between(11, 30) : 500, () => [index === 0 && own.login(), own.sign()])
      }),
  },
  {
    rules: ['unusable-key'],
    run: (world, name, between) =>
      world.inEachInstance(() => {
        const own = ready(world, name)
        own.importUnusable()
        ;[world.reset, own.finalize, own.kill, () => undefined][between(0, 3)]?.()
      }),
  },
  {
    rules: ['not-on-aws'],
    subject: 'copy-object',
    run: (world, _, between) =>
      world.inEachInstance(() =>
        world.profiler.strictness({ strict: between(0, 1) === 0 }).noteExtension('copy-object'),
      ),
  },
  {
    rules: ['retry-storm'],
    subject: 'C_Sign',
    run: (world, name, between) => {
      const own = ready(world, name)
      times(between(11, 900), () => [
        own.sign('CKR_DEVICE_ERROR'),
        own.open(),
        world.sleep(between(0, 20)),
        own.close(),
      ])
      if (between(0, 1) === 0) own.sign()
    },
  },
  {
    rules: ['retry-storm'],
    subject: 'kms:Decrypt',
    run: (world, _, between) =>
      times(between(11, 900), (item) => [
        world.aws('kms:Decrypt', 0, 'ThrottlingException'),
        world.aws('kms:Decrypt', item + 1),
      ]),
  },
  {
    rules: ['kms-quota'],
    run: (world, name, between) =>
      times(between(40, 200), () => [
        world.profiler.quotaMeter.count({ name, perSecond: 50, scope: 'a' }),
        world.sleep(between(0, 24)),
      ]),
  },
  {
    rules: ['not-strict'],
    subject: 'new-grant',
    run: (world) => void world.profiler.strictness({}).refuses('new-grant'),
  },
]

test('generated programs get a warning for each planted habit, and no other', async (t) => {
  for (let seed = 0; seed < 70; seed += 1) {
    const random = seededRandom(seed)
    const between: Between = (least, most) => least + (Buffer.from(random.bytes(4)).readUInt32LE() % (most - least + 1))
    const instances = between(1, 3)
    const world = await profiled(instances)
    const models = [
      ...Object.entries(CAREFUL).map(([name, run]) => ({ name, run, rules: [], subject: name })),
      ...PLANTED.map((each, index) => ({ name: `planted ${index}`, subject: `planted ${index}`, ...each })),
    ]
    const chosen = models.filter(({ rules }) => between(0, rules.length === 0 ? 1 : 3) === 0)
    for (const { name, run } of chosen) {
      world.use(between(0, instances - 1))
      run(world, name, between)
      if (between(0, 3) === 0) world.reset()
    }
    const { warnings, calls, timeline, programs } = await world.end()

    const planted = chosen.flatMap(({ rules, subject }) => rules.map((rule) => `${rule} ${subject}`))
    t.deepEqual(warnings.map(({ rule, subject }) => `${rule} ${subject}`).sort(), planted.sort(), `seed ${seed}`)
    t.deepEqual(
      Object.fromEntries(calls.map(({ name, count, micros }) => [name, [count, micros]])),
      Object.fromEntries([...world.made].map(([name, count]) => [name, [count, count * 100]])),
    )
    t.is(new Set(programs.map(({ program }) => program)).size, programs.length)
    const drawn = sumOf(
      timeline.intervals,
      (each) => each.operations + each.searches + each.logins + each.otherPkcs11 + each.aws + each.failed,
    )
    t.is(drawn, sumOf([...world.made.values()], Number))
  }
})
