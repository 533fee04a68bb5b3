/** The HTTP server decodes headers and paths as one character per byte (RFC 9110 §5.5). */
export const bytesOfHeaders = (text: string): Uint8Array => {
  const bytes = new Uint8Array(text.length)
  for (let at = 0; at < text.length; at += 1) bytes[at] = text.charCodeAt(at)
  return bytes
}
