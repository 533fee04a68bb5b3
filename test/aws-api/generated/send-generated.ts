import { membersOf, type ServiceModel, shapeOf } from '@hsmlab/aws-front'
import { awsModels } from '@hsmlab/instance'
import { sendRaw } from '../../support/raw-aws.ts'
import { memberListsOf, type Names, namesIn } from '../models/member-lists.ts'
import { structuresOf } from './response-members.ts'
import { VALID_CALLS } from './valid-calls.ts'
import { inputs } from './values.ts'
import { type Members, requestOf } from './wire.ts'

type Operation = Readonly<{ model: ServiceModel; name: string; always: Names | undefined }>

/** After this many rounds the valid calls create new resources, because random requests have deleted or disabled many. */
const ROUNDS_A_STOCK = 4

export type Sent = Readonly<{
  /** Calls that got no response or an internal error. */
  failures: ReadonlyArray<string>
  /** Operations that have succeeded at least once: `KMS CreateKey`. */
  succeeded: ReadonlySet<string>
  /** Response members that the model requires or that AWS always returns, but that were missing: `EC2 CreateVpc Vpc.OwnerId`. */
  missing: ReadonlySet<string>
}>

/** An empty part of the path selects another operation: `GET /?tagging` is ListBuckets. */
const hasEmptyLabel = (model: ServiceModel, operation: string, input: Members): boolean => {
  const shape = model.operations[operation]?.input
  return (
    shape !== undefined &&
    membersOf(shapeOf(model, shape)).some(([name, { location }]) => location === 'uri' && input[name] === '')
  )
}

/**
 * Sends `rounds` requests for each operation of each service, generated from `seed`. `hints` adds valid values for members. `checked`: the
 * responses whose members are checked. Only the first valid calls are the same in every run, because later requests use random ids.
 */
export const sendGenerated = async (
  endpoint: string,
  seed: number,
  rounds: number,
  checked: 'all' | 'first valid calls',
  hints?: Parameters<typeof inputs>[1],
): Promise<Sent> => {
  const drawn = inputs(seed, hints)
  const operations = (await awsModels()).flatMap((model) => {
    const always = memberListsOf(model).alwaysReturned
    return Object.keys(model.operations).map((name) => ({ model, name, always }))
  })
  const failures: string[] = []
  const missing = new Set<string>()
  const valid = new Map<string, Members>()
  let isChecking = true

  /** Returns whether the call succeeded. */
  const send = async ({ model, name, always }: Operation, input: Members): Promise<boolean> => {
    const answer = await sendRaw(endpoint, requestOf(model, name, input)).catch((error: unknown) => ({
      status: 500,
      headers: {},
      body: String(error),
    }))
    const { status, body } = answer
    const called = `${model.serviceId} ${name}`
    if (status === 500) failures.push(`${called} ${JSON.stringify(input).slice(0, 600)}: ${body.slice(0, 300)}`)
    if (status >= 300 || hasEmptyLabel(model, name, input)) return false
    for (const { shape, members } of isChecking ? structuresOf(model, name, answer) : []) {
      const expected = [...(shapeOf(model, shape).required ?? []), ...namesIn(always, shape)]
      for (const member of expected) if (!members.includes(member)) missing.add(`${called} ${shape}.${member}`)
    }
    valid.set(called, input)
    drawn.learn(body)
    return true
  }

  for (let round = 0; round < rounds; round += 1) {
    for (const [service, name, input] of round % ROUNDS_A_STOCK === 0 ? VALID_CALLS : []) {
      const operation = operations.find((each) => each.model.serviceId === service && each.name === name)
      const hasSucceeded = operation !== undefined && (await send(operation, drawn.filledIn(input)))
      // In later rounds, random requests may have created resources that conflict with the valid calls.
      if (!hasSucceeded && round === 0) failures.push(`the valid call ${service} ${name} was refused`)
    }
    isChecking = checked === 'all'
    for (const operation of drawn.shuffled(operations)) {
      const { model, name } = operation
      await send(operation, drawn.next(model, name, valid.get(`${model.serviceId} ${name}`)))
    }
  }
  // AWS omits these required members for the root user too.
  for (const member of ['Path', 'UserName']) missing.delete(`IAM GetUser User.${member}`)
  return { failures, missing, succeeded: new Set(valid.keys()) }
}
