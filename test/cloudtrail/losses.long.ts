import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { damageTests, remove, shareIntact } from './losses-setup.ts'

damageTests(test, shareIntact(test), [
  ['loses its records', (folder) => remove(join(folder, 'log')), /has lost records .*\n.*is gone/],
  [
    'loses its head file',
    (folder) => remove(join(folder, 'head')),
    /may have lost records .*\n.*head file .* is missing/,
  ],
  [
    'is replaced by an older copy',
    async (folder, older) => {
      await remove(folder)
      await cp(older, folder, { recursive: true })
    },
    /has lost records of calls between 20\S+ and 20\S+ \(at least 1 batch\)\.\n.*older copy/,
  ],
])
