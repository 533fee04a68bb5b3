/** Control characters, line and paragraph separators, and the marks, overrides and isolates that set a text direction. */
const UNSEEN = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu

const hexOf = (character: string): string => character.charCodeAt(0).toString(16)

/** Escapes characters that reorder, hide or break text, for example as `\u{202e}`. Labels may contain any character. */
export const visible = (text: string): string => text.replaceAll(UNSEEN, (character) => `\\u{${hexOf(character)}}`)

/** Like `visible`, but keeps line feeds. */
export const visibleLines = (text: string): string =>
  text.replaceAll(UNSEEN, (character) => (character === '\n' ? character : visible(character)))

/** Escapes the same characters in JSON text, in JSON's own notation. The values stay the same. */
export const visibleJson = (json: string): string =>
  json.replaceAll(UNSEEN, (character) => (character < ' ' ? character : `\\u${hexOf(character).padStart(4, '0')}`))
