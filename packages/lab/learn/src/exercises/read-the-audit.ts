import { type Exercise, createdKey, cryptoUserCreated, whatOf } from '../progress.ts'
import { AS_ADMIN, AS_USER } from './commands.ts'

export const readTheAudit: Exercise = {
  name: 'read-the-audit',
  title: 'Read the audit log',
  about: 'Each HSM writes down who did what to users and keys. Leave traces, and find them.',
  steps: [
    {
      title: 'Create a user',
      text: 'Find CN_CREATE_USER. Each HSM has a record of its own, so there are three.',
      command: `auditor=auditor_$RANDOM
${AS_ADMIN} user create --username $auditor --role crypto-user --password password3`,
      look: 'hsmlab audit show | grep -A 9 CN_CREATE_USER',
      done: (action) => cryptoUserCreated(action, 'auditor', true),
    },
    {
      title: 'Give a wrong password',
      text: 'Find CN_LOGIN with the name of the user, and the reason of the refusal.',
      command: 'CLOUDHSM_ROLE=crypto-user CLOUDHSM_PIN=$auditor:guess cloudhsm-cli key list',
      look: 'hsmlab audit show | tail -n 20',
      done: (action, { ticked: [first] }) => {
        const refused = whatOf(action, 'LoginRefused')
        return refused?.role === 'crypto-user' && refused.username === whatOf(first, 'UserCreated')?.username
          ? refused.username
          : undefined
      },
    },
    {
      title: 'Make a key',
      text: 'Find who made it, and when.',
      command: `name=trace-$RANDOM
${AS_USER} key generate-symmetric aes --label $name --key-length-bytes 32`,
      look: 'hsmlab audit show | grep -A 9 CN_GENERATE_KEY',
      done: (action) => {
        const created = createdKey(action, 'trace')
        return created && `Key ${created.label}`
      },
    },
    {
      title: 'Delete the key, and check the log',
      text: 'The key is gone, its records stay. A changed or missing record would be found.',
      command: `${AS_USER} key delete --filter attr.label=\${name:?}`,
      look: 'hsmlab audit verify',
      done: (action, { ticked }) => {
        const created = whatOf(ticked[2], 'KeyMade')
        return created !== undefined && whatOf(action, 'KeyDeleted')?.handle === created.handle
          ? `Key ${created.label} is gone`
          : undefined
      },
    },
  ],
}
