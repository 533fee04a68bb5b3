import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { json } from 'node:stream/consumers'
import { setTimeout as after } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'

/**
 * Runs the measurements of `hsmlab bench` for this checkout and for another built checkout, side by side. See packages/bench/README.md.
 *
 * Usage: node scripts/compare-bench.mjs [--products N] OTHER_CHECKOUT [PART ...]
 */

const ZONES = ['us-east-1a', 'us-east-1b', 'us-east-1c']
const ROUNDS = 3
const MILLIS = 1000
/** The just-in-time compiler needs this long for each kind of call. */
const WARM_UP_MILLIS = 2000
/** Over NATS, four processes have to warm up, and each sees fewer calls. */
const NATS_WARM_UP_MILLIS = 20_000
const EXPLORE_SECONDS = 20

const { values, positionals } = parseArgs({
  options: { products: { type: 'string', default: '3' } },
  allowPositionals: true,
})
const [other, ...asked] = positionals

/** Loads the benchmark code of a checkout, which starts that checkout's hsmlab. */
const sideAt = async (root) => {
  const bench = join(root, 'packages/bench/dist/src')
  const names = ['targets', 'load', 'heal', 'measure-product', 'measure-large', 'measure-publish']
  const modules = await Promise.all(names.map((name) => import(join(bench, `${name}.js`))))
  const { pkcs11Module } = await import(join(root, 'packages/pkcs11-module/dist/src/index.js'))
  const { withControl } = await import(join(root, 'packages/adapter-node/dist/src/local/index.js'))
  return Object.assign({ bench, module: pkcs11Module(), withControl }, ...modules)
}

const here = dirname(dirname(fileURLToPath(import.meta.url)))
const ours = (name) => import(join(here, `packages/bench/dist/src/${name}.js`))
const [{ ALL_ROWS }, { measureHandshakes }, { keysInModule }, { startTemporary }, commands] = await Promise.all(
  ['measure-rates', 'measure-handshakes', 'nginx', 'targets', 'time-commands'].map(ours),
)
const { findNatsServer, startNatsServer } = await import('@hsmlab/adapter-nats/testing')

const figures = new Map()
let [sides, load, folder, turns, folders] = [[], undefined, '', 0, 0]
const newFolder = () => join(folder, String((folders += 1)))

/**
 * `pair`: the figures of this checkout and of the other, by name. A name that ends with `/s` or `/min` is a rate. For all other figures, lower is
 * better.
 */
const note = ([own, others]) => {
  for (const name of Object.keys(own)) figures.set(name, [...(figures.get(name) ?? []), [own[name], others[name]]])
}

/** Runs `measure` for both sides in sequence, alternating which side goes first. */
const inTurn = async (measure, subjects = sides) => {
  const pair = []
  for (const i of (turns += 1) % 2 === 0 ? [0, 1] : [1, 0]) pair[i] = await measure(subjects[i])
  return pair
}

/** Runs `measure` for both sides concurrently, alternating which side starts first. */
const atOnce = async (measure, subjects = sides) => {
  const order = (turns += 1) % 2 === 0 ? [0, 1] : [1, 0]
  const results = await Promise.all(order.map((i) => measure(subjects[i])))
  return order.map((i) => results[i])
}

const withDescendants = (pid) => [
  pid,
  ...readdirSync(`/proc/${pid}/task`)
    .flatMap((task) => readFileSync(`/proc/${pid}/task/${task}/children`, 'utf8').split(' ').filter(Boolean))
    .flatMap(withDescendants),
]

const CORES = /: (\S+)/.exec(execFileSync('taskset', ['-cp', String(process.pid)], { encoding: 'utf8' }))[1]

/** Runs `measure` with all processes on one core, because the speed of a virtual machine's cores varies by half from second to second. */
const onOneCore = async (measure) => {
  const allow = (cores) => withDescendants(process.pid).map((pid) => spawnSync('taskset', ['-acp', cores, String(pid)]))
  allow(String(Number.parseInt(CORES)))
  try {
    return await measure()
  } finally {
    allow(CORES)
  }
}

const withProducts = async (use, wordsOf = () => [], warmUpMillis = 2 * WARM_UP_MILLIS) => {
  const products = await inTurn(async (side) => {
    const product = await side.startProduct(newFolder(), wordsOf(side))
    await load.makeKeys(product)
    return { side, product, own: { ...product, module: side.module } }
  })
  try {
    await atOnce(({ own }) => load.run(own, 'ecdsa', 'threads', 8, warmUpMillis), products)
    await use(products)
  } finally {
    for (const { product } of products) await product.stop()
  }
}

const withNats = async (use) => {
  const servers = await inTurn(() => startNatsServer({ binary: findNatsServer() }))
  try {
    await use((side) => servers[sides.indexOf(side)])
  } finally {
    for (const server of servers) await server.stop()
  }
}

/** p11-kit's client library has no GCM. */
const rates = async (products, library, title) => {
  for (const [operation, mode, workers] of ALL_ROWS.filter(([each]) => library === 'own' || each !== 'gcm')) {
    const name = `${sides[0].NAMES[operation]}, ${workers} ${mode}, ${title} /s`
    const rate = (millis) => async (each) => ({
      [name]: (await load.run(each[library], operation, mode, workers, millis)).perSecond,
    })
    await atOnce(rate(WARM_UP_MILLIS), products)
    await onOneCore(async () => {
      for (let round = 0; round < ROUNDS; round += 1) note(await atOnce(rate(MILLIS), products))
    })
  }
}

/** The load generator for two callers: each run waits for the other one, and both run on one core. */
const loadForTwo = () => {
  const waiting = []
  const run = (...words) =>
    new Promise((resolve) => {
      waiting.push(async () => resolve(await load.run(...words)))
      if (waiting.length === 2) void onOneCore(() => Promise.all(waiting.splice(0).map((start) => start())))
    })
  return { ...load, run }
}

const startOn = async (side, data) => {
  const product = await side.startProduct(data)
  await product.stop()
  return product
}

const tell = ({ side, product }, method, input) =>
  side.withControl(product.data, (control) => control.call(method, input))

/** Restores the lost zone on both sides. The side that finishes first keeps signing, so that the other does not get the whole core. */
const healMillis = (products) => {
  let healing = products.length
  return atOnce(async ({ side, product }) => {
    const begun = performance.now()
    await side.withControl(product.data, async (control) => {
      await control.call('chaosHeal', {})
      await side.untilHealed(control)
      return { _tag: 'Right' }
    })
    const millis = performance.now() - begun
    healing -= 1
    while (healing > 0) await load.run(product, 'ecdsa', 'threads', 8, MILLIS)
    return millis
  }, products)
}

/** One thread signs while `zone` is lost. Nothing signs while the zone returns, because each new login would make the HSMs lag again. */
const longestCall =
  (loss, zone) =>
  ({ side, product }) =>
    side.withControl(product.data, async (control) => {
      const { take, giveBack } = side.byChaos(loss)(control)
      const signing = load.run(product, 'ecdsa', 'threads', 1, 1200)
      await after(700)
      await take(zone)
      const { longestMicros } = await signing
      await giveBack(zone)
      await side.untilHealed(control)
      return { [`longest call, ${loss}, ms`]: longestMicros / 1000 }
    })

const convergence = (keys) => async () => {
  const data = []
  await withProducts(async (products) => {
    await atOnce(async (each) => {
      await tell(each, 'chaosInject', { fault: { fault: 'kill-az', zone: 'us-east-1c' } })
      await Promise.all(Array.from({ length: 8 }, () => load.fill(each.product, keys / 8)))
    }, products)
    const healed = await onOneCore(() => healMillis(products))
    note(healed.map((millis) => ({ [`${keys} keys: HSMs agree, ms`]: millis })))
    data.push(...products.map(({ product }) => product.data))
  })
  const again = await inTurn((side) => startOn(side, data[sides.indexOf(side)]))
  note(again.map(({ readyMillis }) => ({ [`${keys} keys: start, ms`]: readyMillis })))
}

/**
 * A program that measures the replay of one side. Its clock is its processor time. Each reading of the clock waits for the other side, so
 * that both replay the same log at the same time.
 */
const REPLAY_IN_STEP = `
  import { readSync, writeSync } from 'node:fs'
  const [bench, data, folder] = process.argv.slice(1)
  const { replaySpeed } = await import(bench + '/replay-speed.js')
  performance.now = () => {
    writeSync(3, '.')
    readSync(3, Buffer.alloc(1))
    const { user, system } = process.cpuUsage()
    return (user + system) / 1000
  }
  console.log(JSON.stringify(await replaySpeed(data, folder)))`

const replaySpeeds = async (dataFolders) => {
  const children = sides.map(({ bench }, i) =>
    spawn(process.execPath, ['--input-type=module', '-e', REPLAY_IN_STEP, bench, dataFolders[i], newFolder()], {
      stdio: ['ignore', 'pipe', 'inherit', 'pipe'],
    }),
  )
  const [one, two] = children.map(({ stdio }) => stdio[3].on('error', () => undefined))
  one.pipe(two).pipe(one)
  const speeds = await Promise.all(children.map(({ stdout }) => json(stdout)))
  return speeds.map((speed) =>
    Object.fromEntries(['sessions', 'mixed', 'keys'].map((log) => [`replay, ${log} /s`, speed[log]])),
  )
}

const KINDS = {
  temporary: (side) => startTemporary(side.HSMLAB),
  permanent: (side) => side.startProduct(newFolder(), ['--allow-reset']),
}

/** Measures resets, and the calls that wait for a disk or allocate much memory. The sides take turns, so each has all cores. */
const measureKind = async (kind) => {
  const instances = await inTurn(async (side) => ({ ...(await KINDS[kind](side)), module: side.module, side }))
  try {
    const resets = await inTurn(({ side, data }) => side.withControl(data, commands.timeResets), instances)
    for (const i of resets[0].keys()) note(resets.map((millis) => ({ [`${kind}: reset, ms`]: millis[i] })))
    await inTurn(load.makeKeys, instances)
    for (const operation of ['login', 'session-key', 'token-pair', 'gcm']) {
      const rate = (millis) => async (instance) => ({
        [`${kind}: ${sides[0].NAMES[operation]} /s`]: (await load.run(instance, operation, 'threads', 1, millis))
          .perSecond,
      })
      await inTurn(rate(WARM_UP_MILLIS), instances)
      for (let round = 0; round < ROUNDS; round += 1) note(await inTurn(rate(MILLIS), instances))
    }
  } finally {
    for (const { stop } of instances) await stop()
  }
}

/** Each benchmark measures one new instance of each side. */
const PARTS = {
  start: async () => {
    const millis = (name, products) => products.map(({ readyMillis }) => ({ [name]: readyMillis }))
    for (let round = 0; round < 2 * ROUNDS; round += 1) {
      const first = await inTurn((side) => startOn(side, newFolder()))
      note(millis('first start, ms', first))
      const again = () => inTurn((side) => startOn(side, first[sides.indexOf(side)].data))
      for (let i = 0; i < 2; i += 1) note(millis('later start, ms', await again()))
    }
  },
  run: async () => {
    const run = async (side) => ({ 'hsmlab run -- true, ms': await commands.timeRun(side.HSMLAB) })
    // The first run fills the cache of compiled code.
    await inTurn(run)
    for (let round = 0; round < 2 * ROUNDS; round += 1) note(await inTurn(run))
  },
  explore: async () => {
    const rates = await inTurn((side) => commands.measureExplore(load, newFolder(), EXPLORE_SECONDS, side.HSMLAB))
    note(rates.map((rate) => ({ 'chaos explore, runs /min': rate })))
  },
  temporary: () => measureKind('temporary'),
  permanent: () => measureKind('permanent'),
  module: () => withProducts((products) => rates(products, 'own', 'own module')),
  'p11-kit': () => withProducts((products) => rates(products, 'product', 'p11-kit')),
  nats: () =>
    withNats((serverOf) =>
      withProducts(
        (products) => rates(products, 'product', 'NATS'),
        (side) => ['--nats', serverOf(side).url, '--nats-monitor', serverOf(side).monitor],
        NATS_WARM_UP_MILLIS,
      ),
    ),
  'half-load': () =>
    withProducts(async (products) => {
      const [, full] = await atOnce(({ own }) => load.run(own, 'ecdsa', 'threads', 8, 1000), products)
      const half = Math.round(full.perSecond / 2)
      const latency = async ({ own }) => {
        const { p50Micros, p99Micros } = await load.run(own, 'ecdsa', 'threads', 8, 1000, half)
        return { 'half load, p50, µs': p50Micros, 'half load, p99, µs': p99Micros }
      }
      for (let round = 0; round < 4 * ROUNDS; round += 1) note(await atOnce(latency, products))
    }),
  tls: () =>
    withProducts(async (products) => {
      const placeOf = ({ own }) => ({ own: keysInModule({ ...own, env: { HSMLAB_PKCS11_SOCKET: own.socket } }) })
      const handshakes = async (product) => {
        const measured = await measureHandshakes(newFolder(), placeOf(product), { rounds: ROUNDS, seconds: 2 })
        return Object.fromEntries(measured.map(({ key, ownModule }) => [`TLS handshakes, ${key} /s`, ownModule]))
      }
      note(await onOneCore(() => atOnce(handshakes, products)))
    }),
  zones: () =>
    withProducts(async (products) => {
      for (const loss of ['kill-az', 'cut']) {
        for (let i = 0; i < 3 * ROUNDS; i += 1) note(await atOnce(longestCall(loss, ZONES[i % ZONES.length]), products))
      }
    }),
  memory: () =>
    withProducts(async (products) => {
      const memory = async ({ product }) => {
        await load.fill(product, 2000)
        return { 'memory with 2,000 keys, KiB': (await product.residentBytes()) / 1024 }
      }
      note(await atOnce(memory, products))
    }),
  replay: async () => {
    const data = []
    await withProducts(async (products) => {
      for (const { product } of products) await load.fill(product, 100)
      data.push(...products.map(({ product }) => product.data))
    })
    note(await onOneCore(() => replaySpeeds(data)))
  },
  publish: () =>
    withNats(async (serverOf) => {
      const publish = async (side) => {
        const access = { servers: [serverOf(side).url], monitors: [serverOf(side).monitor] }
        // Older checkouts take the two lists as separate arguments.
        const where = side.measurePublish.length === 3 ? Object.values(access) : [access]
        const { single, inRuns } = await side.measurePublish(...where, MILLIS)
        return { 'feed, one by one /s': single, 'feed, in runs /s': inRuns }
      }
      for (let round = 0; round < 2 * ROUNDS; round += 1) note(await onOneCore(() => atOnce(publish)))
    }),
  large: async () => {
    const both = loadForTwo()
    const large = async (side) => {
      const { addMillis, signaturesPerSecond, residentBytes } = await side.measureLargeCluster(both, newFolder(), 5000)
      return {
        '28 HSMs: the last one serves, ms': addMillis,
        '28 HSMs: signatures /s': signaturesPerSecond,
        '28 HSMs: memory, KiB': residentBytes / 1024,
      }
    }
    note(await atOnce(large))
  },
  keys: convergence(1000),
  'many-keys': convergence(16_000),
}

const median = (numbers) => {
  const sorted = numbers.toSorted((a, b) => a - b)
  return (sorted[Math.floor((sorted.length - 1) / 2)] + sorted[Math.ceil((sorted.length - 1) / 2)]) / 2
}

/** The speed of this checkout relative to the other: the median of the pairs, and its 90 % confidence interval by ranks. */
const lineOf = ([name, pairs]) => {
  const ratios = pairs
    .map(([own, others]) => (/\/(s|min)$/.test(name) ? own / others : others / own))
    .sort((a, b) => a - b)
  const rank = Math.max(0, Math.round(ratios.length / 2 - 0.82 * Math.sqrt(ratios.length)) - 1)
  const [own, others] = [0, 1].map((i) => String(Math.round(median(pairs.map((pair) => pair[i])))).padStart(9))
  const [ratio, low, high] = [median(ratios), ratios[rank], ratios.at(-1 - rank)].map((each) => each.toFixed(2))
  return `${name.padEnd(46)}${own}${others}${ratio.padStart(8)}  ${low} to ${high}${String(pairs.length).padStart(7)}`
}

if (other === undefined || asked.some((name) => !(name in PARTS))) {
  console.error('Usage: node scripts/compare-bench.mjs [--products N] OTHER_CHECKOUT [PART ...]')
  console.error(`Parts: ${Object.keys(PARTS).join(' ')}`)
  process.exit(2)
}
folder = await mkdtemp(join(tmpdir(), 'hsmlab-compare-'))
try {
  sides = await Promise.all([here, resolve(other)].map(sideAt))
  load = await sides[0].loadGenerator(folder)
  console.log(`${'A ratio above 1 is better here'.padEnd(46)}     here    other   ratio  90 % range    pairs`)
  for (const name of asked.length === 0 ? Object.keys(PARTS) : asked) {
    for (let i = 0; i < Number(values.products); i += 1) await PARTS[name]()
    for (const figure of figures) console.log(lineOf(figure))
    figures.clear()
  }
} finally {
  await rm(folder, { recursive: true, force: true })
}
