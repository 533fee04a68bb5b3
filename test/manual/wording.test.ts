import test from 'ava'
import { filesUnder, read } from '../support/repository.ts'

const IS_NO = /(?<![Tt]here (?:\w+ )?)\bis no (?!longer|more|larger|older|later|faster|slower|further|less|other)/
const COMMENT = /^\s*(?:\/?\*|\/\/)/

test('pages and messages say "is not a", and never "is no"', (t) => {
  const paths = ['docs', 'packages', 'services']
    .flatMap(filesUnder)
    .filter((path) => /^docs\/.*\.md$|\/(?:src|native|java)\/(?!contract)/.test(path) && !path.includes('/test/'))
  const found = paths.flatMap((path) =>
    read(path)
      .split('\n')
      .filter((line) => IS_NO.test(line) && !COMMENT.test(line))
      .map((line) => `${path}: ${line.trim()}`),
  )
  t.deepEqual(found, [])
  t.regex('This is no key.', IS_NO)
})
