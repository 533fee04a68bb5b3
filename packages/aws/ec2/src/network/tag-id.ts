/** JSON can carry half of a surrogate pair, which `encodeURIComponent` refuses. */
const wellFormed = (text: string): string => text.replaceAll(/\p{Cs}/gu, (half) => `\ufffd${half.charCodeAt(0)}`)

/** The sort key of a tag, which also identifies it in a page token. */
export const tagId = ({ resourceId, key }: Readonly<{ resourceId: string; key: string }>): string =>
  `${resourceId}/${encodeURIComponent(wellFormed(key))}`
