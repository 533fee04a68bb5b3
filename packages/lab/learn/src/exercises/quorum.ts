import type { Action } from '../action.ts'
import { cryptoUserCreated, type Exercise, latest, whatOf } from '../progress.ts'
import { AS_ADMIN } from './commands.ts'

/** Signs all tokens in a file with `openssl pkeyutl`, as the AWS documentation describes. */
const SIGNER = `cat > sign.mjs <<'END'
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
const [name, path] = process.argv.slice(2)
const words = ['pkeyutl', '-sign', '-inkey', name + '.key', '-pkeyopt', 'digest:sha256']
const sign = (digest) => execFileSync('openssl', words, { input: Buffer.from(digest, 'base64') }).toString('base64')
const file = JSON.parse(readFileSync(path, 'utf8'))
for (const token of file.tokens ?? []) token.signed = sign(token.unsigned)
if (file.token) file.signatures.push({ username: name, role: 'admin', signature: sign(file.token) })
writeFileSync(path, JSON.stringify(file))
END`

const APPROVERS = ['anna', 'ben']

/** A note, if the action concerns an approver, and `holds` is true for both of them now. */
const ofBoth = (username: string | undefined, holds: (name: string) => boolean): string | undefined =>
  APPROVERS.includes(username ?? '') && APPROVERS.every(holds) ? APPROVERS.join(' and ') : undefined

const isAdmin = (past: ReadonlyArray<Action>, name: string): boolean => {
  const change = latest(past, ['UserCreated', 'UserDeleted'], ({ username }) => username === name)
  return change?._tag === 'UserCreated' && change.role === 'admin'
}

const hasKey = (past: ReadonlyArray<Action>, name: string): boolean =>
  latest(past, ['QuorumKeyRegistered', 'UserDeleted'], ({ username }) => username === name)?._tag ===
  'QuorumKeyRegistered'

export const quorum: Exercise = {
  name: 'quorum',
  title: 'Two of three must agree',
  about: 'One admin alone cannot create a user any more. Two others must sign, with keys that no HSM has seen.',
  own: { folder: 'learn-quorum' },
  steps: [
    {
      title: 'Have three admins',
      text: 'One asks, two approve.',
      command: `for name in anna ben; do
  ${AS_ADMIN} user create --username $name --role admin --password password2
done`,
      done: (action, { past }) => ofBoth(whatOf(action, 'UserCreated')?.username, (name) => isAdmin(past, name)),
    },
    {
      title: 'Register their keys',
      text: 'Each makes a key pair, and proves to have the private half by signing a token.',
      command: `${SIGNER}
for name in anna ben; do (
  openssl genrsa -out $name.key 2048
  openssl rsa -in $name.key -pubout -out $name.pub
  export CLOUDHSM_ROLE=admin CLOUDHSM_PIN=$name:password2
  cloudhsm-cli quorum token-sign generate --service registration --token $name.json
  node sign.mjs $name $name.json
  cloudhsm-cli user change-quorum token-sign register --public-key $name.pub --signed-token $name.json
) done`,
      done: (action, { past }) => ofBoth(whatOf(action, 'QuorumKeyRegistered')?.username, (name) => hasKey(past, name)),
    },
    {
      title: 'Demand two approvals',
      text: 'From now on no admin can create, change or delete a user alone.',
      command: `${AS_ADMIN} quorum token-sign set-quorum-value --service user --value 2`,
      look: `${AS_ADMIN} user create --username eve --role crypto-user --password password3`,
      done: (action) => {
        const set = whatOf(action, 'QuorumValueSet')
        return set?.service === 'user' && set.value === 2 ? '2 approvals' : undefined
      },
    },
    {
      title: 'Ask, and let two approve',
      text: 'The token is good for one login, one operation and ten minutes.',
      command: `rm -f carol.json
{
  echo 'login --username admin --role admin --password password1'
  echo 'quorum token-sign generate --service user --token carol.json'
  until [ -s carol.json ]; do sleep 1; done
  node sign.mjs anna carol.json && node sign.mjs ben carol.json
  echo 'user create --username carol --role crypto-user --password password3 --approval carol.json'
} | cloudhsm-cli interactive`,
      done: (action) => {
        const approved = whatOf(action, 'TokenApproved')
        return approved?.username === 'admin' && approved.service === 'user' && approved.approvals > 1
          ? `${approved.approvals} have approved`
          : undefined
      },
    },
    {
      title: 'See the new user',
      text: 'The last command has created carol with the approved token.',
      command: 'cloudhsm-cli user list',
      done: (action, { past }) => {
        const username = cryptoUserCreated(action, 'carol')
        // With a quorum value of 1, an admin needs no token.
        return username && latest(past, ['QuorumValueSet'], ({ service }) => service === 'user')?.value !== 1
          ? username
          : undefined
      },
    },
  ],
}
