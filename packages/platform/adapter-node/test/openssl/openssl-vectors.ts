import { readFileSync } from 'node:fs'
import type { TestFn } from 'ava'
import { WYCHEPROOF_FILES, wycheproofContract, type WycheproofShare } from '@hsmlab/crypto/contract'
import { opensslEngine } from '../../src/index.ts'
import { readWycheproof } from '../wycheproof-files.ts'

/** The table rows of packages/hsm/crypto/test/README.md, without alignment spaces. */
const page = readFileSync(new URL('../../../../hsm/crypto/test/README.md', import.meta.url), 'utf8')
export const rows = page.split('\n').map((line) => line.replaceAll(/ +/g, ' ').trim())
const rowStart = (name: string): string => `| \`${name}\` |`

/** Declares the tests of the OpenSSL engine with a share of Wycheproof's vectors. */
export const opensslVectorTests = (test: TestFn, share: WycheproofShare): void => {
  const engine = opensslEngine()
  test.after.always(() => engine.close())
  wycheproofContract(test, engine, {
    read: readWycheproof,
    share,
    counted: (t, name, { tests, checked }) => {
      const rest = WYCHEPROOF_FILES.get(name)?.rest ?? ''
      const row = `${rowStart(name)} ${tests} | ${checked} | ${checked === tests ? '' : `${rest} `}|`
      t.is(
        rows.find((each) => each.startsWith(rowStart(name))),
        row,
        'packages/hsm/crypto/test/README.md says otherwise',
      )
      t.true(checked === tests || rest !== '', `nothing says why ${tests - checked} tests were left out`)
    },
  })
}
