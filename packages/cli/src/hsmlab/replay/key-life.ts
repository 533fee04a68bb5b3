import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import {
  failsView,
  incompleteTexts,
  type KeyEvent,
  type KeyEventText,
  keyEventText,
  keyLife,
  keyNamed,
  kmsKeyLife,
  pointText,
  supersededText,
} from '@hsmlab/audit'
import { handleText, type KeyHandle } from '@hsmlab/domain'
import type { AsyncResult } from '@hsmlab/operator-api'
import { EXIT, type ExitCode } from '../outcome.ts'
import { handleOf } from './key-handle.ts'

/** `json` is the output of `replay --key --json`. `name` selects the same key in `hsmlab events`. */
type KeyLifeResult = AsyncResult<Readonly<{ json: object; exit: ExitCode; name: string }>>

/** Programs may parse the JSON of a change, so it has the stamp and the wording of the first release. */
const jsonText = (event: KeyEvent): KeyEventText => {
  if (!('change' in event) || event.change === undefined) return keyEventText(event)
  const { attributes, shares, stamp } = event.change
  const users = shares.map(({ username, isShared }) => `${isShared ? 'with' : 'not with'} ${username}`)
  return {
    what: event._tag === 'SharesChanged' ? 'shared' : 'changed',
    detail: `${[...attributes, ...users].join(', ')} at ${stamp}${supersededText(event.superseded)}`,
  }
}

/** Matches the identifiers of KMS keys. References to HSM keys are numbers instead. */
const KMS_KEY = /^(?:arn:|alias\/|mrk-|[0-9a-f]{8}-)/

const ofKmsKey = async (instance: InstanceAddress, name: string): KeyLifeResult => {
  const found = await kmsKeyLife(instance, name)
  if (E.isLeft(found)) return found
  const { arn, steps } = found.right
  return arn === undefined
    ? E.left({ code: 'KeyUnknown', message: `KMS never had a key ${name}.` })
    : E.right({ json: { arn, life: steps }, exit: EXIT.done, name: arn })
}

const ofHandle = async (instance: InstanceAddress, handle: KeyHandle): KeyLifeResult => {
  const found = await keyLife(instance, handle)
  if (E.isLeft(found)) return found
  const [{ steps, broken }, keyReference] = [found.right, handleText(handle)]
  const exit = broken.some(failsView) ? EXIT.failed : EXIT.done
  if (steps.length === 0 && exit === EXIT.done) {
    const title = `${broken.length === 0 ? 'No HSM ever held' : 'No readable log mentions'} a key ${keyReference}.`
    return E.left({ code: 'KeyUnknown', message: [title, ...incompleteTexts(broken)].join('\n') })
  }
  const life = steps.map(({ event, ...step }) => ({
    ...step,
    point: pointText(step.hsmId, step.position + 1),
    ...jsonText(event),
  }))
  return E.right({ json: { keyReference, life, broken }, exit, name: keyReference })
}

const ofLabel = async (instance: InstanceAddress, name: string): KeyLifeResult => {
  const found = await keyNamed(instance, name)
  if (E.isLeft(found)) return found
  const { arn = '', hsmKeys } = found.right
  const handle = arn === '' ? hsmKeys[0]?.handle : undefined
  const life = await (handle === undefined ? ofKmsKey(instance, arn) : ofHandle(instance, handle))
  return E.isLeft(life) ? life : E.right({ ...life.right, name })
}

/** The events of the key with this handle or KMS identifier, or else with this label. Fails with `KeyUnknown` or `KeyAmbiguous`. */
export const keyLifeOf = async (instance: InstanceAddress, name: string): KeyLifeResult => {
  const handle = handleOf(name)
  if (handle === undefined && !KMS_KEY.test(name)) return ofLabel(instance, name)
  const exact = await (handle === undefined ? ofKmsKey(instance, name) : ofHandle(instance, handle))
  if (E.isRight(exact) || exact.left.code !== 'KeyUnknown') return exact
  const labelled = await ofLabel(instance, name)
  return E.isLeft(labelled) && labelled.left.code === 'KeyUnknown' ? exact : labelled
}
