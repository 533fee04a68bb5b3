import { emptyControlPlane } from '@hsmlab/domain/cluster'
import { KEYS_WITH_VALUE, KEYS_WITHOUT_VALUE } from '@hsmlab/policy'
import { dependentAsks } from '../../../packages/aws/cloudhsm/src/dependent-asks.ts'
import { MODEL, type Operations } from '../../../packages/aws/cloudhsm/src/model.ts'
import { awsPolicies } from '../../../packages/aws/identity/src/iam/aws-policies.ts'
import { LINKED_ROLES } from '../../../packages/aws/identity/src/iam/rows/linked-roles.ts'
import { markdownTable } from '../markdown.ts'

const codeList = (names: Iterable<string>): string => [...new Set(names)].map((name) => `\`${name}\``).join(', ')

/** A call of an account that has no cluster yet. */
const FIRST_CALL = {
  controller: { state: () => ({ plane: emptyControlPlane }), clusters: () => [] },
  accountRegion: { account: '000000000000', region: 'us-east-1' },
  input: {},
} as unknown as Parameters<typeof dependentAsks>[1]

const cloudHsmTable = (): string =>
  markdownTable(
    ['Operation', 'Also needs'],
    (Object.keys(MODEL.operations) as ReadonlyArray<keyof Operations>).flatMap((operation) => {
      const actions = dependentAsks(operation, FIRST_CALL).map(({ action }) => action)
      return actions.length === 0 ? [] : [[operation, codeList(actions)]]
    }),
  )

const keyTable = (keys: ReadonlyArray<string>): string =>
  markdownTable(
    ['Prefix', 'Keys'],
    [...Map.groupBy(keys, (key) => key.replace(/:.*/, ''))].map(([prefix, own]) => [
      prefix,
      codeList(own.map((key) => key.replace(/[/:]$/, '$&…'))),
    ]),
  )

export default (): string => `# IAM: permissions, condition keys and managed policies

These lists belong to [IAM](../aws/iam.md) and [Permissions](../aws/permissions.md).

## Further permissions of CloudHSM

Only an account's first cluster needs \`iam:CreateServiceLinkedRole\`.

${cloudHsmTable()}

## Keys with a value

These condition keys are set in the requests for which AWS documents them.

${keyTable(KEYS_WITH_VALUE)}

## Keys without a value

These keys belong to features that hsmlab lacks. They are missing from every request, as are keys that are in neither table.

${keyTable(KEYS_WITHOUT_VALUE)}

## AWS managed policies

A document of more than 6,144 characters keeps only the actions of hsmlab's services.

${codeList(awsPolicies().map(({ name }) => name))}

## Service-linked roles

${codeList(LINKED_ROLES.keys())}`
