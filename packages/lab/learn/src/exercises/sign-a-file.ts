import { type Exercise, createdKey, isDeleted, keyCopied, whatOf } from '../progress.ts'
import { AS_USER } from './commands.ts'

export const signAFile: Exercise = {
  name: 'sign-a-file',
  title: 'Sign a file',
  about: 'The private key is made in an HSM, is replicated to the others, and never leaves them.',
  steps: [
    {
      title: 'Make a key pair',
      text: 'The public half can be read by everybody. The private half signs.',
      command: `name=contract-$RANDOM
${AS_USER} key generate-asymmetric-pair ec --curve secp256r1 --public-label $name --private-label $name \\
  --public-attributes verify=true --private-attributes sign=true`,
      done: (action) => {
        const created = createdKey(action, 'contract')
        return created?.publicHandle === undefined ? undefined : `Key ${created.label}`
      },
    },
    {
      title: 'See it on a second HSM',
      text: 'The client replicates each new key before you may use it. You need not do anything.',
      command: 'hsmlab status',
      done: (action, { ticked: [pair] }) => keyCopied(action, pair),
    },
    {
      title: 'Sign',
      text: 'The HSM gets the file, or its hash, and answers with the signature.',
      command: `echo 'a contract' > contract.txt
${AS_USER} crypto sign ecdsa --key-filter attr.label=\${name:?} attr.class=private-key \\
  --hash-function sha256 --data-path contract.txt`,
      done: (action, { ticked: [pair] }) => {
        const created = whatOf(pair, 'KeyMade')
        return created !== undefined && whatOf(action, 'Signed')?.handle === created.handle
          ? `signed with ${created.label}`
          : undefined
      },
    },
    {
      title: 'Delete the key pair',
      text: 'Old signatures can still be verified. Nobody can make new ones.',
      command: `${AS_USER} key delete --filter attr.label=\${name:?} attr.class=private-key
${AS_USER} key delete --filter attr.label=\${name:?}`,
      done: (action, { past, ticked: [pair] }) => {
        const [deleted, created] = [whatOf(action, 'KeyDeleted'), whatOf(pair, 'KeyMade')]
        const handles = [created?.handle, created?.publicHandle]
        return deleted !== undefined && handles.every((handle) => isDeleted(past, handle))
          ? 'Both keys are gone.'
          : undefined
      },
    },
  ],
}
