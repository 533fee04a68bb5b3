import test from 'ava'
import { storeReason } from '@hsmlab/ports'
import { storeFailure } from '../src/failure.ts'

const reasonFor = (message: string): string =>
  storeReason(storeFailure(Object.assign(new Error(message), { code: 'LEVEL_IO_ERROR' })))

test("an I/O error of LevelDB keeps the system's reason, and another error's message is left out", (t) => {
  t.regex(reasonFor('IO error: /data/000005.log: Too many open files'), /ulimit -n \(EMFILE\)$/)
  t.regex(reasonFor('IO error: /data/LOG: Too many open files in system'), /on this machine \(ENFILE\)$/)
  t.is(reasonFor('IO error: /data/LOG: Read-only file system'), 'Read-only file system')
  t.is(reasonFor('cannot encode "secret"'), 'a read or write has failed')
})
