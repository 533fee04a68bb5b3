/** Characters that look like an ordinary space. */
const BLANKS: Readonly<Record<string, string>> = {
  '\u{85}': 'next-line character',
  '\u{a0}': 'no-break space',
  '\u{1680}': 'Ogham space',
  '\u{2000}': 'en quad',
  '\u{2001}': 'em quad',
  '\u{2002}': 'en space',
  '\u{2003}': 'em space',
  '\u{2004}': 'third of an em space',
  '\u{2005}': 'quarter of an em space',
  '\u{2006}': 'sixth of an em space',
  '\u{2007}': 'figure space',
  '\u{2008}': 'punctuation space',
  '\u{2009}': 'thin space',
  '\u{200a}': 'hair space',
  '\u{2028}': 'line separator',
  '\u{2029}': 'paragraph separator',
  '\u{202f}': 'narrow no-break space',
  '\u{205f}': 'mathematical space',
  '\u{3000}': 'ideographic space',
}

/** Invisible characters. */
const UNSEEN: Readonly<Record<string, string>> = {
  '\u{ad}': 'soft hyphen',
  '\u{200b}': 'zero-width space',
  '\u{200c}': 'zero-width non-joiner',
  '\u{200d}': 'zero-width joiner',
  '\u{200e}': 'left-to-right mark',
  '\u{200f}': 'right-to-left mark',
  '\u{202a}': 'left-to-right embedding',
  '\u{202c}': 'end of a text direction',
  '\u{2060}': 'word joiner',
  '\u{2066}': 'left-to-right isolate',
  '\u{2069}': 'end of an isolate',
  '\u{feff}': 'byte order mark',
}

/** Typographic characters that word processors and chat programs substitute for ASCII. */
const TYPESET: Readonly<Record<string, string>> = {
  ...Object.fromEntries([...'“”„‟«»″'].map((sign) => [sign, `typographic quotation mark ${sign}`])),
  ...Object.fromEntries([...'‘’‚‛′'].map((sign) => [sign, `typographic apostrophe ${sign}`])),
  ...Object.fromEntries([...'‐‑‒–—−'].map((sign) => [sign, `typographic dash ${sign}`])),
  '…': 'typographic ellipsis …',
  '：': 'full-width colon ：',
  '，': 'full-width comma ，',
}

const NAMES: Readonly<Record<string, string>> = { ...BLANKS, ...UNSEEN, ...TYPESET }
const classOf = (signs: object): string => `[${Object.keys(signs).join('')}]`
const ODD = new RegExp(classOf(NAMES), 'u')
const ODD_BLANK = new RegExp(classOf({ ...BLANKS, ...UNSEEN }), 'u')
const UNSEEN_ONLY = new RegExp(classOf(UNSEEN), 'gu')

/** Finds the first look-alike character in a line, and the text before it. `undefined` if there is none. */
export const oddCharacterIn = (line: string): Readonly<{ name: string; before: string }> | undefined => {
  const found = ODD.exec(line)
  return found === null
    ? undefined
    : { name: NAMES[found[0]] ?? 'odd character', before: line.slice(0, found.index).trim() }
}

/** Replaces unusual spaces with plain spaces, and removes zero-width characters. */
const plain = (run: string): string => run.replaceAll(UNSEEN_ONLY, '').replaceAll(/[^\t]/gu, ' ')

const BLANK = `[ \\t${Object.keys({ ...BLANKS, ...UNSEEN }).join('')}]`
/** A run of blanks, with the quoted value that follows it, if any. */
const RUN = new RegExp(`(${BLANK}+)("(?:[^"\\\\\\n]|\\\\.)*"|'[^'\\n]*')?`, 'gu')

/** Replaces unusual spaces next to YAML syntax with plain spaces. Spaces between words or in quotes are user text, and are preserved. */
export const withPlainYamlSpaces = (text: string): string =>
  text.replaceAll(RUN, (whole: string, run: string, quoted: string | undefined, at: number) => {
    if (!ODD_BLANK.test(run)) return whole
    const [before = '\n', after = '\n'] = [text[at - 1], text[at + run.length]]
    return '\n:-,?{['.includes(before) || '\n}],#'.includes(after) ? plain(run) + (quoted ?? '') : whole
  })

/** Replaces unusual spaces outside JSON strings with plain spaces. All offsets are preserved. */
export const withPlainJsonSpaces = (text: string): string =>
  ODD_BLANK.test(text)
    ? text.replaceAll(new RegExp(`"(?:[^"\\\\\\n]|\\\\.)*"?|${ODD_BLANK.source}`, 'gu'), (part) =>
        part.startsWith('"') ? part : ' ',
      )
    : text
