import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { membersOf, type ServiceModel, shapeOf } from '@hsmlab/aws-front'
import { awsModels } from '@hsmlab/instance'
import { startInstance } from '../support/instance.ts'
import { sendRaw } from '../support/raw-aws.ts'
import { read, root } from '../support/repository.ts'
import { type Members, requestOf } from './generated/wire.ts'

const PAGE = 'docs/appendix/aws-operations.md'
const GENERATED = 'dist/aws-operations.md'
const REGENERATE = `npm test -- test/aws-api/operations-page.int.test.ts; cp ${GENERATED} ${PAGE}`

const INTRODUCTION = `# AWS operations

<!-- Generated from a running hsmlab by: ${REGENERATE} -->

[The AWS endpoint](../aws/README.md) has these operations. It refuses all others, and the message names the operation. Some of them
refuse features that hsmlab lacks, or always return an empty list: see [the differences from AWS](differences.md).
`

/** REST protocols choose the operation by the required members outside the body. */
const routingInput = (model: ServiceModel, operation: string): Members => {
  const { input } = model.operations[operation] ?? {}
  if (input === undefined) return {}
  const shape = shapeOf(model, input)
  const routing = membersOf(shape).filter(
    ([name, { location }]) => location !== undefined && shape.required?.includes(name),
  )
  return Object.fromEntries(routing.map(([name]) => [name, 'example']))
}

/** The endpoint looks for the operation before it checks the input, so an invalid request is enough to ask. */
const exists = async (endpoint: string, model: ServiceModel, operation: string): Promise<boolean> => {
  const { status, body } = await sendRaw(endpoint, requestOf(model, operation, routingInput(model, operation)))
  return status !== 501 && !body.includes('hsmlab does not have the operation')
}

const sectionOf = async (endpoint: string, model: ServiceModel): Promise<string> => {
  const names: Array<string> = []
  for (const name of Object.keys(model.operations).toSorted()) if (await exists(endpoint, model, name)) names.push(name)
  const lines = names.join(', ').replaceAll(/(.{1,130})( |$)/g, '$1\n')
  return `## ${model.title}\n\n${names.length === 1 ? '1 operation' : `${names.length} operations`}:\n\n${lines}`
}

test(`${PAGE} lists the operations that a running hsmlab instance supports`, async (t) => {
  const { endpoint } = (await startInstance(t, { args: ['--empty'] })).ready
  const sections: Array<string> = []
  for (const model of (await awsModels()).toSorted((a, b) => a.serviceId.localeCompare(b.serviceId, 'en'))) {
    sections.push(await sectionOf(endpoint, model))
    if (!model.protocol.startsWith('rest-')) t.false(await exists(endpoint, model, 'NoSuchOperation'), model.title)
  }
  const page = [INTRODUCTION, ...sections].join('\n')
  mkdirSync(join(root, 'dist'), { recursive: true })
  writeFileSync(join(root, GENERATED), page)
  t.is(read(PAGE), page, `The page is stale. Regenerate it with: ${REGENERATE}`)
})
