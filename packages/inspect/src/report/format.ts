const UNSEEN = /[\p{Cc}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu

/** Escapes characters that reorder or hide text, for example as `\u{202e}`. Labels may contain any character. */
export const visible = (text: string): string =>
  text.replaceAll(UNSEEN, (sign) => `\\u{${(sign.codePointAt(0) ?? 0).toString(16)}}`)

/** Formats a time in UTC as `2026-12-24 18:05:09`. */
export const timeText = (micros: number): string =>
  new Date(Math.floor(micros / 1000)).toISOString().slice(0, 19).replace('T', ' ')

/** A key's handle, as CloudHSM CLI prints it. */
export const keyText = (handle: number): string => `0x${handle.toString(16).padStart(16, '0')}`
