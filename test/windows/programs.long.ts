import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import test from 'ava'
import { closeWine, type Wine } from '@hsmlab/ports/wine'
import { root } from '../support/repository.ts'
import { until } from '../support/until.ts'
import { homeOnWindows } from './home.ts'

/** The user's own programs beside hsmlab on Node for Windows, under Wine. */

test.after.always(closeWine)

const temporaryFolders = ({ driveC }: Wine): ReadonlyArray<string> =>
  readdirSync(join(driveC, 'users', userInfo().username, 'AppData/Local/Temp')).filter((name) =>
    name.startsWith('hsmlab-'),
  )

const nothingIsLeft = async (wine: Wine): Promise<void> =>
  void (await until(
    async () => temporaryFolders(wine),
    ({ length }) => length === 0,
  ))

test('hsmlab run passes arguments literally to a batch file and exits with its exit code', async (t) => {
  const home = await homeOnWindows(t)
  if (home === undefined) return
  const { wine, nodePath, script } = home.windows
  writeFileSync(home.file('suite.cmd'), `@echo %*\r\n@"${nodePath}" "${script('hsmlab')}" status\r\n@exit /b 7\r\n`)
  const { status, text } = await home.hsmlab('run', '--', 'suite', 'a b', 'x&y')
  t.regex(text, /^"a b" "x&y"$[^]*All HSMs hold the same keys/m)
  t.is(status, 7)
  const missing = await home.hsmlab('run', '--', 'no-such-program')
  t.regex(missing.text, /no-such-program cannot be run: .*use: cmd \/c/)
  t.is(missing.status, 127)
  t.deepEqual(temporaryFolders(wine), [])
})

for (const args of [['run'], ['chaos', 'run', 'az-outage']]) {
  test(`hsmlab ${args.join(' ')} leaves no instance or folder behind when it is killed`, async (t) => {
    const home = await homeOnWindows(t)
    if (home === undefined) return
    const { wine, nodePath, script, folder } = home.windows
    const command = [nodePath, '-e', 'fs.writeFileSync("began", String(process.ppid)); setInterval(() => {}, 1000)']
    wine.start(nodePath, [script('hsmlab'), ...args, '--', ...command], { cwd: folder })
    const pid = await until(
      async () => (existsSync(home.file('began')) ? readFileSync(home.file('began'), 'utf8') : ''),
      Boolean,
    )
    t.is(temporaryFolders(wine).length, 1)
    await wine.run('taskkill', ['/f', '/pid', pid])
    await nothingIsLeft(wine)
    await until(
      () => wine.run('tasklist', []),
      ({ text }) => !text.includes('node.exe'),
    )
  })
}

test('a scenario runs commands in cmd and stops the program that it started', async (t) => {
  const home = await homeOnWindows(t)
  if (home === undefined) return
  const { wine, nodePath, script } = home.windows
  const server = "http.createServer((_, answer) => answer.end()).listen(process.env.PORT, '127.0.0.1')"
  const scenario = {
    name: 'own',
    duration: '6s',
    program: { command: [nodePath, '-e', server], ready: { url: 'http://127.0.0.1:$PORT/' } },
    load: [{ name: 'web', kind: 'http', url: 'http://127.0.0.1:$PORT/', rate: '5/s' }],
    timeline: [
      { at: '1s', fault: 'kill-az', zone: 'zone-1', for: '2s' },
      {
        at: '2s',
        do: 'run',
        command: `echo %HSMLAB_CLUSTER_ID%> cluster.txt && ${nodePath} ${script('hsmlab')} status`,
      },
    ],
    assertions: [{ successRate: { atLeast: '100%' } }],
  }
  writeFileSync(home.file('own.yaml'), JSON.stringify(scenario, undefined, 2).replaceAll('\n', '\r\n'))
  const { status, text } = await home.hsmlab('chaos', 'run', 'own.yaml', '--fresh')
  t.is(status, 5, `the server makes no HSM call, so the run is inconclusive\n${text}`)
  t.regex(readFileSync(home.file('cluster.txt'), 'utf8'), /^cluster-\w+/)
  t.notRegex((await wine.run('tasklist', [])).text, /node\.exe/)
})

test('chaos explore finds the call that a program does not retry', async (t) => {
  const home = await homeOnWindows(t)
  if (home === undefined) return
  const program = `const { KMSClient, GenerateRandomCommand } = require(${JSON.stringify(home.windows.wine.path(join(root, 'node_modules/@aws-sdk/client-kms')))})
const kms = new KMSClient({ endpoint: new URL(process.env.AWS_ENDPOINT_URL).origin, maxAttempts: 1 })
kms.send(new GenerateRandomCommand({ NumberOfBytes: 8 }))`
  writeFileSync(home.file('once.cjs'), program)
  const { text } = await home.hsmlab('chaos', 'explore', '--only', 'error', '--', home.windows.nodePath, 'once.cjs')
  t.regex(text, /^1\. When .*GenerateRandom #1/m)
  t.deepEqual(temporaryFolders(home.windows.wine), [])
})

test('hsmlab/testing gives a test a cluster, and removes it when the test ends without a stop', async (t) => {
  const home = await homeOnWindows(t)
  if (home === undefined) return
  const { wine, node } = home.windows
  const testing = pathToFileURL(`/Z:${join(root, 'packages/cli/dist/bundle/testing.js')}`).href
  const suite = `const { startCluster } = await import('${testing}')
const cluster = await startCluster({ timeout: 120000 })
await cluster.inject({ fault: 'kill-az', zone: 'us-east-1a' })
await cluster.login()
console.log((await cluster.status()).clusters[0].hsms.length)`
  t.is((await node(['--input-type=module', '-e', suite])).text, '3\n')
  await nothingIsLeft(wine)
})
