import test from 'ava'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { privateHome } from './private-home.ts'

test.serial(
  'why in a shell without the variables of a running suite prints a command that shows its refusals',
  async (t) => {
    const home = await privateHome(t)
    const script = `${PROGRAMS_ON_PATH}
    CLOUDHSM_ROLE=crypto-user CLOUDHSM_PIN=user1:wrong-word cloudhsm-cli key list >/dev/null
    data=$HSMLAB_DATA; unset HSMLAB_DATA
    eval "$(hsmlab why 2>&1 | grep -F "$data")"`
    t.regex((await home.hsmlab('run', '--', 'sh', '-c', script)).stdout.toString(), /CKR_PIN_INCORRECT/)
  },
)
