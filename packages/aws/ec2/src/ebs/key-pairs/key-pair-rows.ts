import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type Call, type Outcome, refuse } from '@hsmlab/aws-front'
import { groupOf, scopeOf, toAwsTags } from '@hsmlab/aws-kit'
import { drawEc2Id } from '@hsmlab/domain/cluster'
import type * as aws from '../../model.ts'
import { selectPage, pageResponse } from '../../network/described.ts'
import { tagsIn } from '../../network/ec2-call.ts'
import type { FilterValues } from '../../network/filters.ts'
import { tagsFault } from '../../network/tagging.ts'
import { arnOfType, askAbout, askToMake } from '../asks.ts'
import { change, decided, type Ebs, type In, type Rows, settled } from '../ebs.ts'
import { invalid, noSuchKeyPair } from '../refusals.ts'
import { keyPairNamed, ownedBy } from '../state/find.ts'
import type { EbsState, KeyPair } from '../state/state.ts'
import { generateKeyPair, type PublicKey, readPublicKey } from './ssh-keys.ts'

/** "You can have up to 5,000 key pairs per Amazon Web Services Region" (CreateKeyPair). */
const KEY_PAIRS_MAX = 5000
/** Much larger than the file of a 16,384-bit key. */
const KEY_FILE_BYTES_MAX = 16_384

type KeyPairRequest = Pick<In<'CreateKeyPair'>, 'KeyName' | 'TagSpecifications'>

const FILTERS: FilterValues<KeyPair> = {
  'key-pair-id': ({ keyPairId }) => keyPairId,
  'key-name': ({ name }) => name,
  'key-type': ({ kind }) => kind,
  fingerprint: ({ fingerprint }) => fingerprint,
}

const summaryOf = ({ keyPairId, name, fingerprint, tags }: Omit<KeyPair, 'at'>): aws.ImportKeyPairResult => ({
  KeyPairId: keyPairId,
  KeyName: name,
  KeyFingerprint: fingerprint,
  Tags: toAwsTags(tags),
})

const add = async (
  ebs: Ebs,
  request: KeyPairRequest,
  key: PublicKey,
  call: Call,
): Promise<Outcome<aws.ImportKeyPairResult>> => {
  const { accountRegion } = call.caller
  const [name, tags] = [request.KeyName, tagsIn(request)]
  const fault = /^[ -~]{1,255}$/.test(name) ? tagsFault(tags) : 'The name of a key pair has 1 to 255 ASCII characters.'
  if (fault !== undefined) return invalid(fault)
  const pair = { keyPairId: drawEc2Id(ebs.env.random, 'key'), name, ...accountRegion, ...key, tags }
  return change(ebs, (state) => {
    const names = groupOf(state.indexes.keyPairsByName, scopeOf(accountRegion))
    if (names.has(name)) return refuse('InvalidKeyPair.Duplicate', `The keypair '${name}' already exists.`)
    return names.size >= KEY_PAIRS_MAX
      ? refuse('KeyPairLimitExceeded', `The maximum number of ${KEY_PAIRS_MAX} key pairs has been reached.`)
      : decided([{ type: 'KeyPairAdded', ...pair }], summaryOf(pair))
  })
}

const asksToAdd =
  (action: string) =>
  (request: KeyPairRequest, call: Call): ReadonlyArray<Ask> => {
    const resource = arnOfType(call.caller.accountRegion, 'key-pair', request.KeyName)
    return askToMake(call, action, 'key-pair', tagsIn(request)).map((ask) => ({ ...ask, resource }))
  }

const meant = (
  state: EbsState,
  { KeyPairId, KeyName = '' }: In<'DeleteKeyPair'>,
  { caller }: Call,
): KeyPair | undefined =>
  KeyPairId === undefined
    ? keyPairNamed(state, caller.accountRegion, KeyName)
    : ownedBy(state, 'keyPairs', caller.accountRegion).named([KeyPairId])[0]

export const keyPairRows = (
  ebs: Ebs,
): Rows<'CreateKeyPair' | 'ImportKeyPair' | 'DescribeKeyPairs' | 'DeleteKeyPair'> => ({
  CreateKeyPair: {
    hides: ['KeyMaterial'],
    asks: asksToAdd('CreateKeyPair'),
    run: async (input, call) => {
      if (input.KeyFormat === 'ppk')
        return invalid('hsmlab makes keys in the format pem. Convert the file with puttygen.')
      const { key, privateKey } = await generateKeyPair(ebs.env.engine, input.KeyType ?? 'rsa')
      const added = await add(ebs, input, key, call)
      return E.isLeft(added) ? added : E.right({ ...added.right, KeyMaterial: privateKey })
    },
  },
  ImportKeyPair: {
    // Users send the private key by mistake.
    hides: ['PublicKeyMaterial'],
    asks: asksToAdd('ImportKeyPair'),
    run: (input, call) => {
      const key = readPublicKey(input.PublicKeyMaterial.subarray(0, KEY_FILE_BYTES_MAX))
      return E.isLeft(key)
        ? refuse('InvalidKey.Format', `Key is not in valid OpenSSH public key format. ${key.left}`)
        : add(ebs, input, key.right, call)
    },
  },
  DescribeKeyPairs: {
    run: (input, { caller: { accountRegion } }) => {
      const state = ebs.log.state()
      const ids = [...(input.KeyPairIds ?? [])]
      for (const name of input.KeyNames ?? []) {
        const pair = keyPairNamed(state, accountRegion, name)
        if (pair === undefined) return noSuchKeyPair(name)
        ids.push(pair.keyPairId)
      }
      const view = (pair: KeyPair): aws.KeyPairInfo => ({
        ...summaryOf(pair),
        KeyType: pair.kind,
        CreateTime: pair.at,
        PublicKey: input.IncludePublicKey === true ? `${pair.publicKey} ${pair.name}\n` : undefined,
      })
      const kind = { ids, missing: 'InvalidKeyPair.NotFound', filters: FILTERS, idOf: (one: KeyPair) => one.keyPairId }
      return settled(
        ebs,
        pageResponse('KeyPairs', selectPage(input, ownedBy(state, 'keyPairs', accountRegion), kind, view)),
      )
    },
  },
  DeleteKeyPair: {
    asks: (input, call) => {
      const id = meant(ebs.log.state(), input, call)?.keyPairId
      return id === undefined
        ? asksToAdd('DeleteKeyPair')({ KeyName: input.KeyName ?? '*' }, call)
        : [askAbout(ebs, call, 'DeleteKeyPair', id)]
    },
    run: (input, call) =>
      change<aws.DeleteKeyPairResult>(ebs, (state) => {
        if ((input.KeyName ?? input.KeyPairId) === undefined) {
          return refuse('MissingParameter', 'The request must contain the parameter KeyName or KeyPairId')
        }
        // As on AWS, deleting a key pair that does not exist succeeds.
        const keyPairId = meant(state, input, call)?.keyPairId
        return decided(keyPairId === undefined ? [] : [{ type: 'KeyPairDeleted', keyPairId }], {
          Return: true,
          KeyPairId: keyPairId,
        })
      }),
  },
})
