import type { HomeZones } from '@hsmlab/domain/cluster'
import { type Exercise, createdKey, keyCopied, placeOf, signedWith, whatOf } from '../progress.ts'
import { AS_USER } from './commands.ts'
import { areKilled } from './faults.ts'

/** The exercise with two lost zones uses other zones, so that neither exercise completes the other's steps. */
export const loseAZone = ([zone]: HomeZones): Exercise => ({
  name: 'lose-a-zone',
  title: 'Lose a zone',
  about: 'One of three HSMs fails. A call on it fails, and the program repeats it. The HSM catches up when it returns.',
  kills: [zone],
  steps: [
    {
      title: 'Let a program sign',
      text: 'This loop signs until you stop it: run it in another terminal. It repeats a failed call, and gives up after five in a row.',
      command: `name=steady-$RANDOM
${AS_USER} key generate-asymmetric-pair ec --curve secp256r1 --public-label $name --private-label $name \\
  --public-attributes verify=true --private-attributes sign=true
failures=0
while [ $failures -lt 5 ]; do
  if ${AS_USER} crypto sign ecdsa \\
    --key-filter attr.label=\${name:?} attr.class=private-key --hash-function sha256 --data aGVsbG8=
  then failures=0; else failures=$((failures + 1)); sleep $failures; fi
done`,
      done: (action) => {
        const signed = signedWith(action, 'steady')
        return signed && `signed with ${signed.label}`
      },
    },
    {
      title: 'Take a zone away',
      text: `The HSM in ${zone} loses its power in the middle of its work.`,
      command: `hsmlab chaos kill-az ${zone}`,
      done: (action) => {
        const began = whatOf(action, 'FaultBegan')
        return began !== undefined && areKilled([began.fault], zone) ? began.text : undefined
      },
    },
    {
      title: 'See that signing continues',
      text: 'A call that was on the lost HSM fails, as on AWS. The loop repeats it, and the client then uses another HSM.',
      command: 'hsmlab status',
      done: (action, { faults, ticked: [, lost] }) => {
        const signed = signedWith(action, 'steady')
        return signed !== undefined && areKilled(faults, zone) && signed.lastMicros > (lost?.atMicros ?? 0)
          ? `signed with ${signed.label}`
          : undefined
      },
    },
    {
      title: 'Make a key while the zone is gone',
      text: 'Two HSMs must have it before you may use it. Two are left.',
      command: `${AS_USER} key generate-symmetric aes --label away-$RANDOM --key-length-bytes 32`,
      done: (action, { faults }) => {
        const created = createdKey(action, 'away')
        return created !== undefined && areKilled(faults, zone) ? `Key ${created.label}` : undefined
      },
    },
    {
      title: 'Give the zone back',
      text: 'Its HSM returns with its own log, which knows nothing of the new key.',
      command: `hsmlab chaos heal ${zone}`,
      done: (action, { faults }) => {
        const ended = whatOf(action, 'FaultEnded')
        return ended !== undefined && areKilled([ended.fault], zone) && !areKilled(faults, zone)
          ? ended.text
          : undefined
      },
    },
    {
      title: 'See the key arrive',
      text: 'The HSMs compare their digests, and replicate the missing keys.',
      command: 'hsmlab status',
      done: (action, { past, ticked }) => {
        const note = keyCopied(action, ticked[3])
        return note !== undefined && (placeOf(past, action.log)?.zone ?? zone) === zone ? note : undefined
      },
    },
  ],
})
