import { isAbsolute, relative, resolve, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import * as E from 'fp-ts/lib/Either.js'
import { packageVersion, type InstanceAddress } from '@hsmlab/adapter-node/local'
import { findings, findingsSarif, gateOf, type Severity } from '@hsmlab/audit'
import { acceptedIn } from '../accepted-file.ts'
import { EXIT, type Outcome, lazyResult } from '../outcome.ts'
import type { Context } from '../program/context.ts'
import { momentText } from '../replay/moment-text.ts'
import { placeOf } from '../replay/place.ts'
import { findingsText } from './findings-text.ts'
import { whileReading } from './reading.ts'
import { checkDocument, type DocumentFlag, withDocument } from './with-document.ts'

export type FindingsFlags = Readonly<{
  at?: string
  accepted?: string
  current?: true
  keyManager?: ReadonlyArray<string>
  failOn: Severity | 'never'
  sarif?: DocumentFlag
  sarifLocation?: string
}>

/** Code hosting services expect a path relative to the repository. A file outside the current folder gets an absolute URI. */
const uriOf = (file: string): string => {
  const steps = relative('', file).split(sep)
  return steps[0] === '..' || isAbsolute(steps.join(sep))
    ? pathToFileURL(resolve(file)).href
    : steps.map(encodeURIComponent).join('/')
}

const EXITS = { passed: EXIT.done, failed: EXIT.differs, incomplete: EXIT.failed } as const

/** Implements `hsmlab audit findings`. */
export const auditFindings = async (
  instance: InstanceAddress,
  flags: FindingsFlags,
  { colour, io }: Context,
): Promise<Outcome> => {
  const replaceable = await checkDocument(flags.sarif, 'sarif')
  if (E.isLeft(replaceable)) return replaceable
  const at = flags.at === undefined ? E.right(undefined) : await placeOf(instance, flags.at)
  if (E.isLeft(at)) return at
  const accepted = await acceptedIn(flags.accepted)
  if (E.isLeft(accepted)) return accepted
  if (
    typeof flags.sarif === 'string' &&
    flags.accepted !== undefined &&
    resolve(flags.sarif) === resolve(flags.accepted)
  ) {
    return E.left({ code: 'InvalidArgument', message: '--sarif would overwrite the accepted file. Name another file.' })
  }
  const options = {
    at: at.right,
    accepted: accepted.right,
    keyManagers: flags.keyManager,
    isCurrentOnly: flags.current,
  }
  const found = await whileReading(io.errors, (progress) => findings(instance, { ...options, progress }))
  if (E.isLeft(found)) return found
  const report = found.right
  const text = (): string =>
    `${flags.at === undefined ? '' : `${momentText(report)}\n\n`}${findingsText(report, flags, colour)}`
  const uri = uriOf(flags.sarifLocation ?? flags.accepted ?? 'hsmlab.yaml')
  return withDocument(
    lazyResult(() => report, text, EXITS[gateOf(report, flags.failOn)]),
    flags.sarif,
    'sarif',
    () => findingsSarif(report, { version: packageVersion(), uri }),
  )
}
