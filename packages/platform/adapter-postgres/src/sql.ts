/** Quotes a name for a statement. */
export const name = (text: string): string => `"${text.replaceAll('"', '""')}"`

/** Quotes a text for a statement. */
export const text = (value: string): string => `'${value.replaceAll("'", "''")}'`
