import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin } from '../support/instance.ts'
import { read } from '../support/repository.ts'
import { run } from '../support/run.ts'

test('the commands start with the versions of Node that `engines` names, and refuse the others', async (t) => {
  t.like(JSON.parse(read('package.json')), { engines: { node: '>=26.14' } })
  const startWith = (version: string) => {
    const pretend = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`
    return run(NODE, ['--import', pretend, bin('hsmlab'), '--version'])
  }
  for (const version of ['26.14.0', '26.100.0', '27.1.0']) t.is((await startWith(version)).status, 0, version)
  for (const version of ['20.19.0', '24.24.0', '26.2.0', '26.13.1']) {
    const { status, stderr } = await startWith(version)
    t.is(status, 1, version)
    t.regex(stderr, /^hsmlab: Node 26\.14 or newer is needed;/)
  }
})
