import { execFile } from 'node:child_process'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { findAbove, MEMORY_ENVIRONMENT } from '@hsmlab/adapter-node/local'
import { parseJson } from '@hsmlab/base'
import { type ControlMethods, keyTaskArguments, type LocalHandlers } from '@hsmlab/operator-api'

const TIMEOUT_MILLIS = 60_000

const Generated = t.type({ data: t.type({ private_key: t.type({ 'key-reference': t.string }) }) })
const Signed = t.type({ data: t.type({ signature: t.string }) })
const Failed = t.type({ data: t.string })

/** Runs `cloudhsm-cli` against the instance of a data folder, so that the task is logged like that of any other client. */
export const keyTaskRunner =
  (root: string): LocalHandlers<ControlMethods>['runKeyTask'] =>
  ({ pin, task }) =>
    new Promise((resolve) => {
      const args = [findAbove(import.meta.url, 'packages/cli/bin/cloudhsm-cli.mjs'), ...keyTaskArguments(task)]
      const { HSMLAB_URL: _url, ...own } = process.env
      const env = {
        ...MEMORY_ENVIRONMENT,
        ...own,
        HSMLAB_DATA: root,
        CLOUDHSM_ROLE: 'crypto-user',
        CLOUDHSM_PIN: pin,
        NO_COLOR: '1',
      }
      execFile(
        process.execPath,
        args,
        { env, timeout: TIMEOUT_MILLIS, windowsHide: true },
        (_error, stdout, stderr) => {
          const response = parseJson(stdout)
          if (Generated.is(response)) return resolve(E.right({ value: response.data.private_key['key-reference'] }))
          if (Signed.is(response)) return resolve(E.right({ value: response.data.signature }))
          const printed = [Failed.is(response) ? response.data : '', stderr.trim().replace(/^hint: /, '')]
            .filter((text) => text !== '')
            .join(': ')
          resolve(
            E.left({
              code: 'KeyTaskFailed',
              message: printed || 'cloudhsm-cli gave no response. Run the command in a terminal.',
            }),
          )
        },
      )
    })
