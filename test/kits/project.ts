import { once } from 'node:events'
import { copyFile, mkdir, readdir, readFile, symlink, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { basename, dirname, join } from 'node:path'
import { NODE, type Program } from '@hsmlab/ports/programs'
import { type Arguments, bin, type Home, makeHome, type Owner } from '../support/instance.ts'
import { read, root } from '../support/repository.ts'
import { type CommandResult, run } from '../support/run.ts'

/** An empty project in which hsmlab is installed. */
export type Project = Home &
  Readonly<{
    /** The environment of a developer's shell, whose variables name another account and another instance. */
    env: NodeJS.ProcessEnv
    /** The number of requests that have followed these variables. */
    strayRequests: () => number
    write: (name: string, text: string) => Promise<void>
    /** Copies files of the repository into the project's folder. */
    copy: (...paths: Arguments) => Promise<void>
    /** Writes the code blocks of a page whose first line is a comment with a file name. */
    writeFilesOf: (page: string) => Promise<void>
    /** Takes the retry out of an example of the manual, by setting its number of attempts to 1. */
    removeRetry: (name: string) => Promise<void>
    run: (program: Program, ...args: Arguments) => Promise<CommandResult>
    /** Runs a command under `hsmlab run --profile`. `countOf` returns the number of calls with a name. */
    profile: (...command: Arguments) => Promise<CommandResult & Readonly<{ countOf: (call: string) => number }>>
    /** Lists the folders of temporary instances. */
    instanceFolders: () => Promise<ReadonlyArray<string>>
  }>

type Profile = Readonly<{ calls: ReadonlyArray<Readonly<{ name: string; count: number }>> }>

export const makeProject = async (t: Owner, variables: NodeJS.ProcessEnv = {}): Promise<Project> => {
  const home = await makeHome(t)
  const { file, folder } = home
  for (const name of ['.tmp', 'node_modules/.bin']) await mkdir(file(name), { recursive: true })
  await symlink(root, file('node_modules/hsmlab'))
  await symlink(join(root, 'node_modules/@aws-sdk'), file('node_modules/@aws-sdk'))
  await symlink(bin('hsmlab'), file('node_modules/.bin/hsmlab'))
  await writeFile(file('aws-config'), '[default]\nignore_configured_endpoint_urls = true\n')

  let strayRequests = 0
  const stray = createServer((_, response) => {
    strayRequests += 1
    response.writeHead(400).end()
  })
  await once(stray.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => stray.close())
  const url = `http://127.0.0.1:${(stray.address() as AddressInfo).port}`
  const env = {
    ...process.env,
    // Test runners search a visible folder, in which the files of an instance come and go.
    TMPDIR: file('.tmp'),
    AWS_PROFILE: 'production',
    AWS_CONFIG_FILE: file('aws-config'),
    AWS_EC2_METADATA_DISABLED: 'true',
    AWS_ENDPOINT_URL: url,
    AWS_ENDPOINT_URL_KMS: url,
    // A request for AWS itself ends at the same server.
    HTTPS_PROXY: url,
    https_proxy: url,
    HSMLAB_API_URL: url,
    HSMLAB_DATA: file('other'),
    HSMLAB_PKCS11_SOCKET: file('other/pkcs11.sock'),
    ...variables,
  }
  const write: Project['write'] = async (name, text) => {
    await mkdir(dirname(file(name)), { recursive: true })
    await writeFile(file(name), text)
  }
  const runHere: Project['run'] = (program, ...args) => run(program, args, { cwd: folder, env })
  return {
    ...home,
    env,
    strayRequests: () => strayRequests,
    write,
    copy: async (...paths) => {
      for (const path of paths) await copyFile(join(root, path), file(basename(path)))
    },
    writeFilesOf: async (page) => {
      const blocks = read(page).matchAll(/^```\w+\n(?:#|\/\/|<!--) (\S+\.\w+)(?: -->)?\n(.*?)^```/gms)
      for (const [, name = '', text = ''] of blocks) await write(name, text)
    },
    removeRetry: async (name) => write(name, (await readFile(file(name), 'utf8')).replace(/(?<=attempts = )3/i, '1')),
    run: runHere,
    profile: async (...command) => {
      const result = await runHere(NODE, bin('hsmlab'), 'run', '--profile', '--', ...command)
      const text = await readFile(file('hsmlab-reports/profile.json'), 'utf8').catch(() => '{"calls":[]}')
      const { calls } = JSON.parse(text) as Profile
      return { ...result, countOf: (call) => calls.find(({ name }) => name === call)?.count ?? 0 }
    },
    instanceFolders: async () => (await readdir(file('.tmp'))).filter((name) => name.startsWith('hsmlab')),
  }
}

/** The first line that a page shows after `$ command` and that `output` lacks. `…` matches any text. */
export const missingOutput = (page: string, command: string, output: string): string | undefined => {
  const [, after] = read(page).split(`\n$ ${command}\n`)
  if (after === undefined) return `$ ${command}`
  const lines = after.slice(0, after.indexOf('```')).trimEnd().split('\n')
  return lines.find((line) => !new RegExp(`^${escaped(line).replaceAll('…', '.*')}$`, 'm').test(output))
}

const escaped = (text: string): string => text.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`)

/** The message of each test in a JUnit XML report that failed, by the test's name. Passed tests have an empty message. */
export const resultsOf = (xml: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    xml
      .split('<testcase ')
      .slice(1)
      .map((text) => [
        /(?:^| )name="([^"(]*)/.exec(text)?.[1] ?? '',
        /<(failure|error)\b.*?<\/\1>/s.exec(text)?.[0] ?? '',
      ]),
  )

export const failedIn = (results: Readonly<Record<string, string>>): ReadonlyArray<string> =>
  Object.keys(results)
    .filter((name) => results[name] !== '')
    .toSorted()
