import * as E from 'fp-ts/lib/Either.js'
import { blockFilesIn, type BlockHolder, EBS } from '@hsmlab/aws-ec2'
import { objectFilesIn, type ObjectHolder, S3 } from '@hsmlab/aws-s3'
import { checkFiles, type NamedFile } from '@hsmlab/event-store'
import type { FileVerifier } from '@hsmlab/operator-api'
import type { ByteFiles } from '@hsmlab/ports'
import type { Services } from './open-services.ts'

type Env = Omit<Parameters<typeof objectFilesIn>[0] & Parameters<typeof blockFilesIn>[0], 'files'> &
  Readonly<{ filesIn: (log: string, folder: string) => ByteFiles }>

/** This many damaged files fit into one line of the protocol, even with the longest object keys. */
const EVENT_DEFECTS_MAX = 100

/** The files that a log refers to, or `undefined` if the log has no files or is damaged. */
const filesNamedBy = (
  env: Env,
  services: Services,
  log: string,
): ReadonlyArray<NamedFile<ObjectHolder | BlockHolder>> | undefined => {
  const [s3, ebs] = [services.logOf(S3), services.logOf(EBS)]
  const inFolder = (folder = 'files') => ({ ...env, files: env.filesIn(log, folder) })
  if (log === S3.name && s3?.isDamaged() === false) return objectFilesIn(inFolder(S3.filesFolder), s3.state())
  if (log === EBS.name && ebs?.isDamaged() === false) return blockFilesIn(inFolder(EBS.filesFolder), ebs.state())
  return undefined
}

/** Checks the files of objects and blocks, for `hsmlab audit verify`. */
export const fileVerifier =
  (env: Env, services: Services): FileVerifier =>
  async ({ log }, { emit }) => {
    const named = filesNamedBy(env, services, log)
    if (named === undefined) return E.left({ code: 'LogDamaged', message: `The files of ${log} are not known.` })
    const { flaws, ...counts } = await checkFiles(
      named,
      async () => filesNamedBy(env, services, log) ?? named,
      (done, total) => emit({ done, total, flaws: [] }),
    )
    for (let at = 0; at < flaws.length; at += EVENT_DEFECTS_MAX) {
      await emit({ done: counts.files, total: counts.files, flaws: flaws.slice(at, at + EVENT_DEFECTS_MAX) })
    }
    return E.right(counts)
  }
