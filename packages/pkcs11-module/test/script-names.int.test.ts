import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { execute, NODE } from '@hsmlab/ports/programs'
import { compile, makeFolder, requireModule, sources } from './support/native.ts'

/** The executable and the arguments, separated by spaces, and the name of the script. */
type Case = readonly [command: string, name: string]

const checkNames = async (t: ExecutionContext, cases: ReadonlyArray<Case>): Promise<void> => {
  if (requireModule(t) === undefined) return
  const [program, cwd] = [await compile('script-names', ...sources), makeFolder(t)]
  for (const name of ['www', 'server.js', '-dash']) writeFileSync(join(cwd, name), '')
  const input = cases.map(([command]) => `${command.replaceAll(' ', '\t')}\n`).join('')
  writeFileSync(join(cwd, 'commands'), input)
  const names = (await execute(program, [], { cwd })).stdout.split('\n')
  t.deepEqual(
    cases.flatMap(([command, name], i) => (names[i] === name ? [] : [`${command}: "${names[i]}"`])),
    [],
  )
}

const outputOf = async (option: string): Promise<string> => (await execute(NODE, [option])).stdout

const WITHOUT_SCRIPT = new Set(['-e', '--eval', '-p', '--print', '--run', '--snapshot-blob', '--vfs-load'])
/** The help lists these aliases with --config-file, but they leave the next argument alone. */
const WITHOUT_VALUE = new Set(['--experimental-config-file', '--experimental-default-config-file'])

test('every option in the help of the running Node is skipped, together with its value', async (t) => {
  const cases = [...(await outputOf('--help')).matchAll(/^ {2}((?:--?\w[\w.-]*(?:, )?)+)(=?)/gm)].flatMap(
    ([, names = '', sign]) =>
      names.split(', ').flatMap((option): ReadonlyArray<Case> => {
        const name = WITHOUT_SCRIPT.has(option) ? '' : 'app.js'
        // The values look like scripts, so that only the list of options can reject them.
        const separate = sign === '' || WITHOUT_VALUE.has(option) ? option : `${option} secret.js`
        const joined = option.startsWith('--') ? [`${option}=secret.js`, separate.replaceAll(/(?<=\w)-/g, '_')] : []
        return [separate, ...joined].map((each) => [`node node ${each} app.js secret.js`, name])
      }),
  )
  t.true(cases.length > 500 && cases.some(([command]) => command.includes('--env-file secret.js')))
  await checkNames(t, cases)
})

test('every option of V8 is skipped', async (t) => {
  const options = [...(await outputOf('--v8-options')).matchAll(/^ {2}(--[\w-]+) \(.*\n +type: (\w+)/gm)]
  t.true(options.length > 500)
  await checkNames(
    t,
    options.map(([, option, type]) => [`node node ${option}${type?.endsWith('bool') ? '' : '=1'} app.js`, 'app.js']),
  )
})

test('Node is recognized by all its names, and a script by its ending or its file', (t) =>
  checkNames(t, [
    ['node nodejs app.js', 'app.js'],
    ['nodejs /usr/bin/node app.js', 'app.js'],
    ['node-26 node app', 'app'],
    ['node node --use-system-ca ./www', 'www'],
    ['node node --use-system-ca server', 'server'],
    ['node node --test --watch -r a.js --import b.js /srv/app.mts --eval', 'app.mts'],
    ['node node --security-revert secret.js -expose-gc -- app.js', 'app.js'],
    ['node node -- -dash', '-dash'],
    ['node node --entry-url file:///srv/app.js', 'app.js'],
    [`node node --${'long'.repeat(50)} app.js`, 'app.js'],
    ['nodemon nodemon app.js', ''],
  ]))

test('inline code, values and arguments are never the name of a script', (t) =>
  checkNames(t, [
    ['node node', ''],
    ['node node --require secret.js', ''],
    ['node node -pe secret.js', ''],
    ['node node --watch -e secret.js -- secret.js', ''],
    ['node node - secret.js', ''],
    ['node node -- - secret.js', ''],
    ['node node --of-a-later-node secret app.js', ''],
    ['node node --entry-url data:text/javascript,//secret.js', ''],
    ['node node --entry-url app.js?secret.js', ''],
    ['node title secret.js', ''],
    ['python3 python3 -c secret', ''],
    ['python3.11 python -W error -m app secret', 'app'],
    ['java java -cp secret -jar /srv/app.jar secret', 'app.jar'],
  ]))
