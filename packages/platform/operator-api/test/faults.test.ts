import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { Fault, faultKind, faultNames, faultArguments, readFault, writtenArguments } from '../src/index.ts'

test('a fault is parsed with its required and optional parameters', (t) => {
  const killed = { fault: 'kill-az', zone: 'us-east-1a' }
  t.deepEqual<unknown, unknown>(readFault(killed), E.right(killed))
  const late = { fault: 'latency', places: ['us-east-1a', 'proxy'], millis: 200, jitter: 50 }
  t.deepEqual<unknown, unknown>(readFault(late), E.right(late))
})

test('places can be given as a comma-separated list', (t) => {
  t.deepEqual<unknown, unknown>(
    readFault({ fault: 'cut', places: 'us-east-1a, hsm-abcdefghijk', from: 'controller', oneWay: true }),
    E.right({ fault: 'cut', places: ['us-east-1a', 'hsm-abcdefghijk'], from: ['controller'], oneWay: true }),
  )
})

for (const [value, validationError] of [
  ['kill-az', 'A fault has a name: { fault: kill-az }.'],
  [{ zone: 'us-east-1a' }, 'A fault has a name: { fault: kill-az }.'],
  [{ fault: 'toString' }, 'There is no fault toString.'],
  [{ fault: 'kill-az' }, 'kill-az needs zone: a zone, such as us-east-1a.'],
  [{ fault: 'kill-az', zone: 'moon' }, 'The parameter "zone" of the fault kill-az must be a zone, such as us-east-1a.'],
  [{ fault: 'kill-az', zone: 'us-east-1a', now: 1 }, 'kill-az does not take now; it takes zone.'],
  [{ fault: 'feed-down', zone: 'us-east-1a' }, 'feed-down does not take zone; it takes nothing.'],
  [
    { fault: 'loss', places: 'proxy', percent: 101 },
    'The parameter "percent" of the fault loss must be a whole number from 1 to 100.',
  ],
  [{ fault: 'aws', action: 'kms:Decrypt', rate: '20%' }, 'aws needs error, latency, hang, stale or lose.'],
  [{ fault: 'aws', action: 'kms:Decrypt', hang: false }, 'aws needs error, latency, hang, stale or lose.'],
  [{ fault: 'aws', action: 'kms:CreateKey', hang: true, reads: 1 }, 'reads of aws needs stale.'],
  [
    { fault: 'aws', action: 'kms:Decrypt', latency: '200ms', rate: 0.2 },
    'The parameter "rate" of the fault aws must be a percentage, such as 20%.',
  ],
  [
    { fault: 'aws', action: 'kms:Decrypt', latency: '2m' },
    'The parameter "latency" of the fault aws must be a time of at most 60s, such as 200ms.',
  ],
  [
    { fault: 'aws', action: 'Decrypt', latency: '1s' },
    /^The parameter "action" of the fault aws must be an action of AWS, such as kms:Decrypt/,
  ],
  [
    { fault: 'kill-service', service: 'nats-' },
    /^The parameter "service" of the fault kill-service must be controller, client-proxy, audit-sink, region, hsm-node-<zone>, nats-<zone>/,
  ],
  [{ fault: 'kill-service', service: 'operator' }, /so no fault can stop it\.$/],
  [{ fault: 'kill-service', service: 'hsm-node-moon' }, /"service" of the fault kill-service must be/],
  [
    { fault: 'disk-slow', place: 'audit', millis: '2m' },
    /must be from 1 to 60000 milliseconds, as a whole number or a/,
  ],
  [{ fault: 'disk-slow', place: 'audit', millis: '-1s' }, /must be from 1 to 60000 milliseconds/],
  [{ fault: 'disk-slow', place: 'audit', millis: 'soon' }, /must be from 1 to 60000 milliseconds/],
] as const) {
  test(`${JSON.stringify(value)} is rejected with a one-sentence error`, (t) => {
    const read = readFault(value)
    t.true(E.isLeft(read))
    if (E.isRight(read)) return
    if (typeof validationError === 'string') t.is(read.left, validationError)
    else t.regex(read.left, validationError)
  })
}

test('a fault round-trips through the encoding of the control socket', (t) => {
  const fault = { fault: 'kill-service', service: 'nats-us-east-1b' } as const
  t.deepEqual(Fault.decode(JSON.parse(JSON.stringify(Fault.encode(fault)))), E.right(fault))
  t.true(E.isLeft(Fault.decode({ fault: 'kill-service', service: 'moon' })))
})

test('a fault is formatted as its command-line arguments', (t) => {
  t.is(faultArguments({ fault: 'feed-down' }), 'feed-down')
  const read = readFault({ fault: 'cut', places: 'proxy,us-east-1a', from: 'audit', oneWay: true })
  t.is(E.isRight(read) ? faultArguments(read.right) : '', 'cut client-proxy,us-east-1a --from audit-sink --one-way')
  const aws = { fault: 'aws', action: 'kms:*', error: 'ThrottlingException', rate: '12.5%', latency: '1.5s' } as const
  t.is(faultArguments(aws), 'aws kms:* --error ThrottlingException --rate 12.5% --latency 1.5s')
})

test('every fault has a summary, and its target is one of its parameters', (t) => {
  for (const name of faultNames) {
    const { target, summary, required, where } = faultKind(name)
    t.true(summary.length > 0 && where.length > 0, name)
    t.true(target === undefined || target in required, name)
  }
})

test('each parameter for a place accepts the printed name of a service, and the fault keeps the stored name', (t) => {
  for (const [printed, stored] of [
    ['audit-sink', 'audit'],
    ['client-proxy', 'proxy'],
  ] as const) {
    const faultsOf = (name: string) => [
      { fault: 'kill-service', service: name },
      { fault: 'clock-freeze', place: name },
      { fault: 'disk-full', place: name },
      { fault: 'cut', places: ['region', name], from: [name] },
    ]
    t.deepEqual<unknown, unknown>(faultsOf(printed).map(readFault), faultsOf(stored).map(E.right))
    for (const fault of faultsOf(stored)) t.regex(faultArguments(fault as Fault), new RegExp(`[ ,]${printed}$`))
  }
})

test('an HSM node stands for its zone', (t) => {
  const [node, zone] = ['hsm-node-us-east-1a', 'us-east-1a']
  t.deepEqual<unknown, unknown>(
    readFault({ fault: 'pause-service', service: node }),
    E.right({ fault: 'pause-az', zone }),
  )
  t.like(readFault({ fault: 'cut', places: node }), { right: { places: [zone] } })
})

test('every parameter in milliseconds accepts a duration', (t) => {
  const params = faultNames.flatMap((name) =>
    Object.values({ ...faultKind(name).required, ...faultKind(name).optional }),
  )
  for (const { codec } of params.filter(({ placeholder }) => placeholder === 'MILLIS'))
    t.deepEqual(
      ['2.5s', '2500ms', 2500].map((value) => codec.decode(value)),
      Array(3).fill(E.right(2500)),
    )
  t.like(readFault({ fault: 'clock-skew', place: 'region', millis: '-1h' }), { right: { millis: -3_600_000 } })
})

test('the written arguments of a fault keep the spelling of its names and durations', (t) => {
  for (const [request, text] of [
    [{ fault: 'pause-service', service: 'audit' }, 'pause-service audit'],
    [{ fault: 'pause-service', service: 'audit-sink' }, 'pause-service audit-sink'],
    [{ fault: 'kill-service', service: 'hsm-node-us-east-1a' }, 'kill-service hsm-node-us-east-1a'],
    [
      { oneWay: true, from: ['proxy'], millis: '1.5s', places: 'audit, us-east-1a', fault: 'latency' },
      'latency audit,us-east-1a --millis 1.5s --from proxy --one-way',
    ],
  ] as const) {
    t.true(E.isRight(readFault(request)))
    t.is(writtenArguments(request), text)
  }
})
