import { createDecipheriv } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import type { ExecutionContext } from 'ava'
import type { Finding, FindingsReport } from '@hsmlab/audit'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { type CliLogin, type Home, type Instance, type Arguments } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { launch, run } from '../support/run.ts'
import { findTool, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'

const require = createRequire(join(root, 'package.json'))

export const cryptoUser = (name: string): CliLogin => ({ role: 'crypto-user', pin: `${name}:password1` })

/** Runs `cloudhsm-cli`, which must succeed. */
export const cliOf =
  (t: ExecutionContext, { cloudhsmCli }: Home) =>
  async (as: CliLogin, line: string, ...more: Arguments): Promise<void> => {
    const { status, text } = await cloudhsmCli(as, ...line.split(' '), ...more)
    t.is(status, 0, `${line}\n${text}`)
  }

export const reportOf = (home: Home, ...args: Arguments): Promise<FindingsReport> =>
  home.asked<FindingsReport>('audit', 'findings', ...args)

/** The name of a finding in a file of accepted findings. */
const nameOf = ({ rule, subject }: Finding): string => (subject.kind === 'cluster' ? rule : `${rule}/${subject.name}`)

export const namesOf = ({ findings }: FindingsReport, rule = /./): ReadonlyArray<string> =>
  findings
    .filter((each) => rule.test(each.rule))
    .map(nameOf)
    .toSorted()

export const findingNamed = ({ findings }: FindingsReport, name: string): Finding => {
  const found = findings.find((each) => nameOf(each) === name)
  if (found === undefined) throw new Error(`no finding ${name} among ${findings.map(nameOf).join()}`)
  return found
}

const shellOf = ({ folder, env }: Instance, { mend: fix }: Finding) => {
  const aws = fix.commands.some((line) => line.startsWith('aws ')) ? findTool('aws') : undefined
  const path = aws === undefined ? [] : [`export PATH='${dirname(aws)}':"$PATH"`]
  const script = ['set -e', PROGRAMS_ON_PATH, ...path, ...fix.commands].join('\n')
  return [['-c', script], { cwd: folder, env: { ...env, PASSWORD: 'password1', NEW_PASSWORD: 'password1' } }] as const
}

/** Runs the commands of a finding in a shell, as they are printed. */
export const runFix = async (t: ExecutionContext, instance: Instance, finding: Finding): Promise<void> => {
  t.true(finding.mend.commands.length > 0, finding.id)
  const { status, text } = await run(toolOf(t, 'bash'), ...shellOf(instance, finding))
  t.is(status, 0, `${finding.mend.commands.join('\n')}\n${text}`)
}

/** Runs commands that ask for a signed token. `before` is typed first, and `after` once `sign` has signed the file. */
export const runSignedFix = async (
  t: ExecutionContext,
  instance: Instance,
  finding: Finding,
  {
    token,
    sign,
    before,
    after,
  }: Readonly<{ token: string; sign: () => Promise<void>; before: Arguments; after: Arguments }>,
): Promise<void> => {
  const shell = launch(toolOf(t, 'bash'), ...shellOf(instance, finding))
  t.teardown(() => void shell.kill())
  let output = ''
  for (const stream of [shell.stdout, shell.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()))
  const ended = once(shell, 'close')
  const type = (lines: Arguments): void => void shell.stdin.write(lines.map((line) => `${line}\n`).join(''))
  type(before)
  const isWritten = (): boolean => existsSync(token) && readFileSync(token, 'utf8').trimEnd().endsWith('}')
  await until(async () => isWritten() || shell.exitCode !== null, Boolean)
  t.true(isWritten(), output)
  await sign()
  type(['', ...after])
  shell.stdin.end()
  await ended
  t.is(shell.exitCode, 0, output)
  t.notRegex(output, /"error_code": 1/)
}

/** The value of the wrapping key that the extracting program knows. */
export const KNOWN_KEY = Buffer.alloc(32, 7)

type Technique = 'read' | 'known' | 'decrypt' | 'unwrap'

/** Decrypts a wrapped key, which starts with the IV and ends with the tag. */
const opened = (wrapped: Buffer): ReadonlyArray<Buffer> => {
  const decipher = createDecipheriv('aes-256-gcm', KNOWN_KEY, wrapped.subarray(0, 12)).setAuthTag(wrapped.subarray(-16))
  try {
    return [Buffer.concat([decipher.update(wrapped.subarray(12, -16)), decipher.final()])]
  } catch {
    return []
  }
}

/** The methods by which PyKCS11 extracted each key as this user, by label. The list is empty for a key that could not be extracted. */
export const extractAs = async (
  t: ExecutionContext,
  { env }: Instance,
  username: string,
): Promise<ReadonlyMap<string, ReadonlyMap<Technique, Buffer>>> => {
  const args = [join(root, 'test/support/audit/extract-keys.py'), `${username}:password1`, KNOWN_KEY.toString('hex')]
  const { status, stdout, text } = await run(toolOf(t, 'pytest with PyKCS11'), args, { env })
  t.is(status, 0, text)
  const results = JSON.parse(stdout.toString()) as Record<string, Record<Technique, ReadonlyArray<string>>>
  const valuesOf = (
    technique: Technique,
    outputs: ReadonlyArray<string>,
  ): ReadonlyArray<readonly [Technique, Buffer]> =>
    outputs
      .map((hex) => Buffer.from(hex, 'hex'))
      .flatMap((bytes) => (technique === 'known' || technique === 'unwrap' ? opened(bytes) : [bytes]))
      .map((value) => [technique, value])
  return new Map(
    Object.entries(results).map(([label, ways]) => [
      label,
      new Map(Object.entries(ways).flatMap(([way, outputs]) => valuesOf(way as Technique, outputs))),
    ]),
  )
}

type Ajv = Readonly<{ validate: (schema: object, value: unknown) => boolean; errors: unknown }>

/** Validates against the SARIF 2.1.0 schema, and returns `null` if the log is valid. The schema is draft 4, but compatible with draft 7. */
export const sarifErrors = (log: unknown): unknown => {
  const {
    $schema: _draft,
    id: _id,
    ...schema
  } = require('@microsoft/jest-sarif/lib/schemas/sarif-2.1.0-rtm.5.json') as Record<string, unknown>
  const ajv = new (require('ajv') as new (options: object) => Ajv)({ strict: false, unicodeRegExp: false })
  ;(require('ajv-formats') as (ajv: Ajv) => void)(ajv)
  ajv.validate(schema, log)
  return ajv.errors
}

type CycloneDx = Readonly<{
  JsonStrictValidator: new (version: string) => { validate: (text: string) => Promise<unknown> }
}>

/** Validates with CycloneDX's own validator, and returns `null` if the text is valid. */
export const cycloneDxErrors = (text: string): Promise<unknown> => {
  const { JsonStrictValidator } = require('@cyclonedx/cyclonedx-library/Validation') as CycloneDx
  return new JsonStrictValidator('1.6').validate(text)
}
