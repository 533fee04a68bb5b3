import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { commandText } from '../../src/file/own-programs.ts'
import { readScenario } from '../../src/file/read-scenario.ts'
import { masker, secretsIn, withoutSecrets, withSecrets } from '../../src/file/secrets.ts'

/** Each place where a program gets a value, and the variable that a generated scenario names for it. */
const PLACES = (value: string) =>
  [
    [{ command: ['app', '--token', value] }, 'TOKEN'],
    [{ command: ['app', `--api-key=${value}`] }, 'API_KEY'],
    [{ command: ['java', `-Ddb.password=${value}`] }, 'DB_PASSWORD'],
    [{ command: ['env', `PGPASSWORD=${value}`, 'psql'] }, 'PGPASSWORD'],
    [{ command: ['sh', '-c', `app --pin ${value} --verbose`] }, 'PIN'],
    [{ command: ['curl', '-H', `Authorization: Bearer ${value}`] }, 'AUTHORIZATION'],
    [{ command: ['keytool', '-srcstorepass', value] }, 'SRCSTOREPASS'],
    [{ command: ['app', `Server=x;Pwd=${value}`] }, 'PASSWORD'],
    [{ command: ['curl', '-u', `alice:${value}`] }, 'LOGIN_PASSWORD'],
    [{ command: ['openssl', '-passin', `pass:${value}`] }, 'PASS'],
    [{ command: ['app', `pkcs11:token=hsm1;object=ca?pin-value=${value}`] }, 'PIN_VALUE'],
    [{ check: `app --clientSecret '${value}'; true` }, 'CLIENT_SECRET'],
    [{ configure: `DB_PASS="${value}" app` }, 'DB_PASS'],
    [{ url: `http://alice:${value}@127.0.0.1:$PORT/` }, 'LOGIN_PASSWORD'],
    [{ url: `http://127.0.0.1:$PORT/?a=b&access_token=${value}` }, 'ACCESS_TOKEN'],
    [{ headers: { 'X-Api-Key': value } }, 'X_API_KEY'],
    [{ body: `{"user": "alice", "password": "${value}"}` }, 'PASSWORD'],
  ] as const

const maskOf = (variables: NodeJS.ProcessEnv, described: unknown) =>
  masker(secretsIn(variables, described).map(({ value }) => value))

test('a secret in any place of a command or request is masked, and a generated scenario gets it back from a variable', (t) => {
  for (const value of ['made-up-9f8e7d6c', 'x7k2']) {
    for (const [own, name] of PLACES(value)) {
      const data = { load: [{ name: 'own', ...own }] }
      const text = JSON.stringify(data)
      t.is(maskOf({}, data)(text), text.replace(value, '****'))
      const shared = withoutSecrets(data, {})
      t.is(JSON.stringify(shared), text.replace(value, `\${secret:${name}}`))
      t.deepEqual(withSecrets(shared, { [name]: value }), { data, mistakes: [] })
    }
  }
})

test('a value is masked in each spelling, and with each of its lines', (t) => {
  const value = `it's "made up" & \\ long\nsecond-line-of-it`
  const command = ['app', '--password', value] as const
  const mask = maskOf({}, { command })
  t.is(mask(commandText(command)), "app --password '****'")
  t.is(mask(JSON.stringify(command)), '["app","--password","****"]')
  t.is(mask(`GET /?q=${encodeURIComponent(value)}`), 'GET /?q=****')
  t.is(mask('second-line-of-it'), '****')
  t.is(masker(['0123456789'.repeat(10_000)])(`a${'0123456789'.repeat(10_000)}b`), 'a****b')
  t.is(maskOf({ CLOUDHSM_PIN: 'alice:made-up-pass' }, {})('password made-up-pass'), 'password ****')
  t.is(maskOf({ DATABASE_URL: 'postgres://a:made-up-pass@db' }, {})('a:made-up-pass@db'), 'a:****@db')
})

test("a reference names the user's variable, and two secrets never share a name", (t) => {
  const variables = { DEPLOY_TOKEN: 'made-up-9f8e7d6c', MY_PIN: '4711', TOKEN: 'another-value' }
  const command = ['app', 'made-up-9f8e7d6c', 4711, '--token', 'first', '--token', 'second', '47110']
  t.deepEqual(
    withoutSecrets({ command }, variables).command.join(' '),
    'app ${secret:DEPLOY_TOKEN} ${secret:MY_PIN} --token ${secret:TOKEN_2} --token ${secret:TOKEN_3} 47110',
  )
})

test('a name such as KEY holds a secret only if its value looks generated', (t) => {
  const isFound = (value: string) =>
    [
      secretsIn({ STRIPE_KEY: value }, {}),
      secretsIn({ GH_PAT: value }, {}),
      secretsIn({}, { command: ['app', '--private-key', value] }),
    ].map((found) => found.length === 1)
  for (const value of ['made_up_Ab3dE6gh', '0f'.repeat(16)]) t.deepEqual(isFound(value), [true, true, true])
  for (const value of [
    'orders-key-2026',
    'alias/Orders2026',
    'Report2026.pdf',
    '/etc/Keys/ca2',
    'arn:aws:kms:us-east-1:0:key/Ab',
  ])
    t.deepEqual(isFound(value), [false, false, false], value)
  t.like(secretsIn({ PWD: '/home/user', MYSQL_PWD: 'made-up-pass' }, {}), [{ name: 'MYSQL_PWD' }])
  t.like(secretsIn({}, { command: 'git clone https://MadeUp12345@example.com/a ssh://git@example.com/b' }), [
    { value: 'MadeUp12345' },
  ])
})

test('labels, files, published values and references to variables are not secrets', (t) => {
  const commands = [
    ['pkcs11-tool', '--token-label', 'my-token', '--pin', 'user1:password1', '--token', 'hsm1'],
    [
      'app',
      '--password-file',
      'some.txt',
      '--secret-id',
      'prod/db',
      '--private-key',
      'ca-key',
      '--no-password',
      'file',
    ],
    ['app', '--password', '--verbose', '--spin', 'fast', '--bypass', 'cache'],
    ['docker', 'run', '--user', '1000:1000', 'image'],
    ['python3', '-c', 'login(pin=os.environ["X"], token = read())'],
    ['npm', 'test'],
    'app --token "$DEPLOY_TOKEN" --pin $(cat pin) --password %PASSWORD%',
  ]
  for (const command of commands) t.deepEqual(secretsIn({ DB_PASSWORD: 'test' }, { command }), [], String(command))
})

test('a scenario is refused by line if a reference has no variable, or one that would not be masked', (t) => {
  const source = (name: string) =>
    `name: a\nduration: 1s\nload:\n  - { name: b, kind: command, command: [app, '\${secret:${name}}'] }\n`
  t.like(readScenario(source('TOKEN'), { TOKEN: 'x' }), { right: { load: [{ command: ['app', 'x'] }] } })
  for (const [name, cause] of [
    ['TOKEN', /variable TOKEN, which is not set/],
    ['HOME', /would not be masked/],
  ] as const) {
    const read = readScenario(source(name), { HOME: '/home' })
    t.like(read, { left: [{ line: 4 }] })
    t.regex(E.isLeft(read) ? (read.left[0]?.message ?? '') : '', cause)
  }
})
