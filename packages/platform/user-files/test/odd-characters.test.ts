import test from 'ava'
import { oddCharacterIn, withPlainYamlSpaces } from '../src/index.ts'

test('unusual spaces next to YAML syntax become plain spaces', (t) => {
  const odd = 'name:\u{a0}a\u{a0}# b\n\u{a0}\u{a0}- {\u{202f}at: 1s,\u{2009}do: x\u{a0}}\u{a0}\n\u{200b}load:\u{a0} y'
  t.is(withPlainYamlSpaces(odd), 'name: a # b\n  - { at: 1s, do: x } \nload:  y')
})

test('unusual spaces between words are preserved', (t) => {
  const text = 'description: the key\u{a0}k1, in 10\u{202f}s\n'
  t.is(withPlainYamlSpaces(text), text)
})

test('a look-alike character is reported with the text before it', (t) => {
  t.deepEqual(oddCharacterIn('name: “a”'), { name: 'typographic quotation mark “', before: 'name:' })
  t.deepEqual(oddCharacterIn('\u{200b}name: a'), { name: 'zero-width space', before: '' })
  t.is(oddCharacterIn('name: für 鍵'), undefined)
})
