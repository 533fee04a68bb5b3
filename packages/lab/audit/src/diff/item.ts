export const ITEM_KINDS = ['cluster', 'hsm', 'user', 'key', 'key-store', 'kms-key', 'alias', 'grant', 'bucket'] as const
export type ItemKind = (typeof ITEM_KINDS)[number]

export type FieldValue = string | number | boolean | ReadonlyArray<string>

/** A resource at one moment, with all fields that are compared. */
export type Item = Readonly<{
  kind: ItemKind
  id: string
  /** The parent resource: the cluster of an HSM, a user or a key, or the KMS key of a grant. */
  within?: string
  /** The display name: a label or aliases. */
  name?: string | undefined
  fields: Readonly<Record<string, FieldValue | undefined>>
  /** The JSON text of a key's or a bucket's policy. */
  policy?: string | undefined
  /** The client's time at which each HSM's copy of a user got its password. It is compared but never printed. */
  passwordTimes?: ReadonlyArray<number>
  /** Identifies the material of a token key, also under another handle. It is missing for a session key. */
  material?: string
}>

/** A field for each tag. */
export const tagFields = (tags: ReadonlyArray<Readonly<{ key: string; value: string }>>): Item['fields'] =>
  Object.fromEntries(tags.map(({ key, value }) => [`tag ${key}`, value]))
