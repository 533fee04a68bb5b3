/** An option in a table of commands. Names have no dashes. */
export type CliOption = Readonly<{
  name: string
  /** The one-letter form. */
  short?: string
  /** The placeholder of its value in help. */
  value: string
  summary: string
  required?: true
  /** The value is optional: `[--password [<PASSWORD>]]`. */
  optionalValue?: true
  /** Accepts all values up to the next option: at least one, or any number. */
  many?: 'some' | 'any'
  /** A flag without a value. */
  flag?: true
  /** Exactly one option of a group must be given. */
  group?: string
  choices?: ReadonlyArray<string>
  /** The meaning of each choice, for the long help. */
  meanings?: Readonly<Record<string, string>>
  /** Completes a value that is not a choice. */
  suggestions?: ReadonlyArray<string>
}>

/** The part of a command that parsing and help use. */
export type CommandSyntax = Readonly<{
  path: ReadonlyArray<string>
  summary: string
  options: ReadonlyArray<CliOption>
}>

/** The value of an option: one text, several texts, or true for a flag and for an option without its value. */
export type CliArguments = Readonly<Record<string, string | ReadonlyArray<string> | true | undefined>>

export type HelpOrError =
  | Readonly<{ _tag: 'help'; text: string }>
  /** `text` contains the error and the usage. */
  | Readonly<{ _tag: 'refused'; text: string }>

export type ParseResult<C extends CommandSyntax> =
  Readonly<{ _tag: 'run'; command: C; given: CliArguments }> | HelpOrError
