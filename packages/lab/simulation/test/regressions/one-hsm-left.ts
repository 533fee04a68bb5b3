import assert from 'node:assert/strict'
import { ZONES } from '../../src/cluster/places.ts'
import { STEADY_PAIR } from '../../src/history/steps.ts'
import type { Regression } from './regression.ts'

const [A, B] = ZONES
const SIGN = { type: 'sign', key: STEADY_PAIR } as const

/** An HSM counts for key availability during its first second of silence. */
const ABSENT_MILLIS = 1200

export const ONE_HSM_LEFT: ReadonlyArray<Regression> = [
  {
    title: 'with one HSM left, a program signs until it restarts',
    script: async (cluster) => {
      await cluster.run('app-1', SIGN)
      await cluster.run('app-2', SIGN)
      cluster.inject({ type: 'kill', zones: [A, B] })
      await cluster.wait(ABSENT_MILLIS)
      cluster.inject({ type: 'stop-program', who: 'app-2' })()
      await cluster.until('the programs have logged in', () => cluster.isLoggedIn())
      await cluster.run('app-1', SIGN)
      assert.equal(await cluster.attempt('app-2', SIGN), 'CKR_FUNCTION_FAILED', 'the new process signed')
      await cluster.finish()
    },
    bug: {
      name: 'share-checked-keys',
      module: 'client/src/application/open-application.ts',
      search: 'checkedKeys: new Set()',
      replacement: 'checkedKeys: (cluster.checkedKeys ??= new Set())',
    },
    symptom: /^the new process signed/,
  },
]
