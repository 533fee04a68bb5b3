import type { HomeZones } from '@hsmlab/domain/cluster'
import { type Exercise, createdKey, keyCopied, whatOf } from '../progress.ts'
import { AS_USER } from './commands.ts'
import { areKilled } from './faults.ts'

export const keyOnOneHsm = ([firstZone, ...others]: HomeZones): Exercise => ({
  name: 'key-on-one-hsm',
  title: 'A key on one HSM only',
  about: 'A key that one HSM alone has is lost with that HSM. CloudHSM does not let you use it, unless you ask for it.',
  own: { folder: 'learn-one-hsm' },
  kills: others,
  steps: [
    {
      title: 'Take two zones away',
      text: `Only the HSM in ${firstZone} is left.`,
      command: others.map((zone) => `hsmlab chaos kill-az ${zone}`).join('\n'),
      done: (action, { faults }) =>
        (whatOf(action, 'FaultBegan') ?? whatOf(action, 'FaultEnded')) &&
        areKilled(faults, ...others) &&
        !areKilled(faults, firstZone)
          ? `kill-az ${others.join(' and ')}`
          : undefined,
    },
    {
      title: 'Make a key all the same',
      text: 'The first try is refused. Without the check it works, and the key is lost if this HSM is lost now.',
      command: `${AS_USER} key generate-symmetric aes --label lonely --key-length-bytes 32
configure-cli --disable-key-availability-check
${AS_USER} key generate-symmetric aes --label lonely --key-length-bytes 32
configure-cli --enable-key-availability-check`,
      look: 'hsmlab status',
      done: (action, { faults }) => {
        const created = createdKey(action, 'lonely', false)
        return created !== undefined && areKilled(faults, ...others)
          ? `Key ${created.label} is on ${action.log} only`
          : undefined
      },
    },
    {
      title: 'Give the zones back',
      text: 'The other HSMs return.',
      command: others.map((zone) => `hsmlab chaos heal ${zone}`).join('\n'),
      done: (action, { faults }) =>
        whatOf(action, 'FaultEnded') && !others.some((zone) => areKilled(faults, zone))
          ? 'All zones are back.'
          : undefined,
    },
    {
      title: 'See the key arrive',
      text: 'It is on several HSMs now, and as safe as others.',
      command: 'hsmlab status',
      done: (action, { ticked: [, created] }) => keyCopied(action, created),
    },
  ],
})
