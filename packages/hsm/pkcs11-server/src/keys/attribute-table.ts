import { CKA, type CkaName } from '@hsmlab/pkcs11'

/** The rule for an attribute, by kind of object and `CKA_` value. */
export type AttributeTable<Kind, Meaning> = ReadonlyMap<Kind, ReadonlyMap<number, Meaning>>

/** Parses rows in the format of AWS's tables: one letter per column, separated by spaces. `-` or a missing row means unsupported. */
export const attributeTable = <Kind extends string, Meaning>(
  columns: ReadonlyArray<Kind>,
  letters: Readonly<Record<string, Meaning>>,
  rows: Readonly<Partial<Record<CkaName, string>>>,
): AttributeTable<Kind, Meaning> => {
  const cells = (Object.entries(rows) as ReadonlyArray<readonly [CkaName, string]>).map(
    ([name, row]) => [CKA[name], row.split(' ')] as const,
  )
  const column = (index: number): ReadonlyMap<number, Meaning> => {
    const meanings = new Map<number, Meaning>()
    for (const [type, row] of cells) {
      const meaning = letters[row[index] ?? '-']
      if (meaning !== undefined) meanings.set(type, meaning)
    }
    return meanings
  }
  return new Map(columns.map((kind, index) => [kind, column(index)]))
}
