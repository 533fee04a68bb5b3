import test from 'ava'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { controlledBy } from '../support/control-server.ts'
import { hsmlab } from '../support/run-hsmlab.ts'

const STATUS = {} as InstanceStatus
const ID = 'vol-0123456789abcdef0'
const text = (value: string): Uint8Array => new TextEncoder().encode(value)

test('volume write and volume read transfer any number of bytes in blocks', async (t) => {
  const { data, shown } = await controlledBy(t, STATUS)
  const input = [text('a doc'), text('ument')]
  const written = await hsmlab(data, `volume write ${ID} --offset 524285`, { input })
  t.is(written.output, `Wrote 10 bytes to ${ID}.\n`)
  t.deepEqual(shown.asked, [524_285, 524_288])
  t.is((await hsmlab(data, `volume read ${ID} --offset 524285 --length 10`)).output, 'a document')
  t.deepEqual((await hsmlab(data, `volume read ${ID} --offset 524285 --length 5 --json`)).json, {
    volumeId: ID,
    offset: 524_285,
    length: 5,
    bytes: 'YSBkb2M=',
  })
})

test("volume read stops at the end of the volume, and reports the volume's size", async (t) => {
  const { data } = await controlledBy(t, STATUS)
  const beyond = await hsmlab(data, `volume read ${ID} --offset 1G`)
  t.deepEqual([beyond.code, beyond.errors], [1, 'hsmlab: The volume has 1048576 bytes.\n'])
  t.is((await hsmlab(data, `volume read ${ID} --offset 1M`)).output, '')
  t.like((await hsmlab(data, `volume read ${ID} --length 17M --json`)).json, { error: { code: 'TooLong' } })
})

for (const args of ['read i-0123456789abcdef0', `read ${ID} --offset 1.5`, `read ${ID} --length 4T`, 'write']) {
  test(`volume ${args} is refused`, async (t) => {
    const { data } = await controlledBy(t, STATUS)
    t.is((await hsmlab(data, `volume ${args}`)).code, 2)
  })
}
