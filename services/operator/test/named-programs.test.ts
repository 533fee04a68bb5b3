import test from 'ava'
import type { ProxyProgram } from '@hsmlab/operator-api'
import type { HsmDescription } from '@hsmlab/protocol'
import { namedPrograms } from '../src/named-programs.ts'

test("the fix for a program is to make room if its cluster's HSMs have a full disk", async (t) => {
  const clusters = [{ clusterId: 'one', reachable: [], isConnecting: false, keys: [] }]
  const program = { name: 'signer', client: 'pkcs11', users: [], obstacles: [], clusters } as unknown as ProxyProgram
  const fixIfFull = async (clusterId: string) => {
    const full = [{ clusterId, isDiskFull: true } as HsmDescription]
    const [row] = await namedPrograms([program], [], { running: new Map(), nodes: new Map(), full })
    return row?.restart.fix ?? ''
  }
  t.regex(await fixIfFull('one'), /^Make room on the disk/)
  t.is(await fixIfFull('two'), 'Add or restore an HSM.')
})
