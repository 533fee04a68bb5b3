/** A command or an event. Values that are sent or stored use `type` as their discriminator. */
export type Message<Type extends string, Data extends object = object> = Readonly<{ type: Type } & Data>

/** A rejection or a failure. Values that stay in the process use `_tag` as their discriminator. */
export type Tagged<Tag extends string, Data extends object = object> = Readonly<{ _tag: Tag } & Data>
