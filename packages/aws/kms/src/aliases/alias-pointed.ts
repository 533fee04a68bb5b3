import type { AccountRegion } from '@hsmlab/domain/cluster'
import { aliasArn } from '../keys/find-key.ts'
import type { KmsEventOf } from '../state/events.ts'

export const aliasPointed = (
  accountRegion: AccountRegion,
  name: string,
  keyArn: string,
): KmsEventOf<'AliasPointed'> => ({
  type: 'AliasPointed',
  aliasArn: aliasArn(accountRegion, name),
  account: accountRegion.account,
  region: accountRegion.region,
  name,
  keyArn,
})
