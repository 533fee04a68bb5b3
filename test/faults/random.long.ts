import test from 'ava'
import { makeHome } from '../support/instance.ts'
import { requireTool } from '../support/tools.ts'
import { passedRun, seeds } from './random-seeds.ts'

for (const name of ['random', 'random-nats']) {
  for (const [i, seed] of seeds(5).entries()) {
    test.serial(`hsmlab passes the scenario ${name}, run ${i + 1}`, async (t) => {
      if (name === 'random-nats' && requireTool(t, 'nats-server') === undefined) return
      const home = await makeHome(t)
      const result = await home.hsmlab('chaos', 'run', name, '--fresh', '--seed', seed, '--report', home.folder)
      await passedRun(t, result, home.folder, name)
    })
  }
}
