import { lowerCamel } from '../../src/codec/violations.ts'

const pascalCase = (name: string): string => name.replace(/(?:^|-)(\w)/g, (_, letter: string) => letter.toUpperCase())

/** The API call of the AWS CLI command at the end of a hint. */
export const hintedCall = (hint = '') => {
  const [, service, command, options = ''] = /: aws (\S+) (\S+)((?: --\S+ \S+)*)$/.exec(hint) ?? []
  if (command === undefined) throw new Error(`the hint has no AWS command: ${hint}`)
  const pairs = [...options.matchAll(/--(\S+) (\S+)/g)].map(
    ([, name = '', value = '']) => [pascalCase(name), value] as const,
  )
  const { Region: region, ...input } = Object.fromEntries(pairs)
  return { service, operation: pascalCase(command), region, input }
}

/** Runs a hint's command with an SDK client. The keys of `clients` are a service and a Region: `kms us-east-1`. */
export const performHint = async (
  hint: string | undefined,
  clients: Readonly<Record<string, object>>,
): Promise<void> => {
  const { service, operation, region, input } = hintedCall(hint)
  const client = clients[`${service} ${region}`] as Record<string, (input: object) => Promise<unknown>> | undefined
  const members = Object.entries(input).map(
    ([name, value]) => [service === 'logs' ? lowerCamel(name) : name, value] as const,
  )
  const method = client?.[lowerCamel(operation)]
  if (method === undefined) throw new Error(`no client can run the hint: ${hint}`)
  await method.call(client, Object.fromEntries(members))
}
