import test from 'ava'
import { read } from '../support/repository.ts'
import { appendixPages, REGENERATE } from './appendix.ts'

for (const [path, text] of await appendixPages()) {
  test(`${path} is current`, (t) => void t.is(read(path), text, `run: ${REGENERATE}`))
}
