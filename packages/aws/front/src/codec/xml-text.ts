/** Characters that are illegal in XML 1.0 (§2.2), even as character references. */
const NOT_XML = /[^\t\n\r\x20-\u{D7FF}\u{E000}-\u{FFFD}\u{10000}-\u{10FFFF}]/gu

/** Whether an XML document can hold the text. */
export const fitsXml = (text: string): boolean => text.search(NOT_XML) < 0

/** For messages: the text with U+FFFD in place of each character that would make the document unreadable. */
export const fitForXml = (text: string): string => text.replace(NOT_XML, '\uFFFD')

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&apos;',
}

/** Markup characters, control characters except tab and line feed, and characters that parsers treat as line ends (§2.11). */
const ESCAPED = /[&<>"'\u2028\uFFFE\uFFFF]|[^\P{Cc}\t\n]/gu

/** Escapes text for element content. If the text `fitsXml`, a parser reads it back unchanged. */
export const escapeXml = (text: string): string =>
  text.replace(ESCAPED, (sign) => ENTITIES[sign] ?? `&#x${sign.charCodeAt(0).toString(16).toUpperCase()};`)
