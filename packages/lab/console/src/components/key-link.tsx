import type { ComponentChildren, JSX } from 'preact'
import { hrefOf } from '../route.ts'

/** A link to the page of a key. `name` is the key's reference, ARN, id or alias. */
export const KeyLink = ({
  name,
  children = name,
}: Readonly<{ name: string; children?: ComponentChildren }>): JSX.Element => (
  <a href={hrefOf('key', name)} title={name}>
    {children}
  </a>
)

/** The ARN of a KMS key or an alias, an alias, or the handle of a key in the HSMs. */
const KEY_NAME =
  /(arn:[\w-]+:kms:[\w-]+:\d+:(?:key|alias)\/[\w/-]+|\balias\/[\w/-]+|\b(?:cluster-\w+\/)?0x[\da-f]{16}\b)/

/** Renders a message from hsmlab with its key names as links. */
export const WithKeyLinks = ({ text }: Readonly<{ text: string }>): JSX.Element => (
  <>{text.split(KEY_NAME).map((part, i) => (i % 2 === 0 ? part : <KeyLink key={i} name={part} />))}</>
)
