import test from 'ava'
import { exceedsTagLimit, tagFaults } from '../src/tags.ts'

const tag = (key: string, value = '') => ({ key, value })

test('each rule names the first tag that breaks it', (t) => {
  const long = tag('v', 'x'.repeat(257))
  const tags = [tag('k'.repeat(128), 'x'.repeat(256)), tag('a'), tag('a', 'again'), tag('AWS:own'), tag(''), long]
  t.deepEqual(tagFaults(tags), {
    duplicate: tag('a', 'again'),
    reserved: tag('AWS:own'),
    keyLength: tag(''),
    valueLength: long,
  })
})

test('a tag that replaces another does not count against the limit', (t) => {
  const full = Array.from({ length: 50 }, (_, n) => tag(`key ${n}`))
  t.false(exceedsTagLimit(full, [tag('key 0', 'new')]))
  t.true(exceedsTagLimit(full, [tag('one more')]))
})
