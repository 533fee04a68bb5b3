/**
 * A shell command that runs `command` with a pseudo-terminal as its standard output, using util-linux's `script`. Standard error stays as
 * it is, so that no progress bar is drawn. The command sees only exported variables.
 */
export const onTerminal = (command: string, columns = 80): string => {
  const inner = `stty cols ${columns} rows 24; NO_COLOR=1 ${command} 2>&3`
  return `SHELL=/bin/sh script -qec '${inner.replaceAll("'", String.raw`'\''`)}' /dev/null </dev/null 3>&2`
}

/** Makes a page's lines that start with one of these commands of hsmlab print as in a terminal of 80 columns. */
export const withTerminal = (page: string, ...commands: ReadonlyArray<string>): string =>
  page.replaceAll(new RegExp(`(?<=^\\$ )hsmlab (?:${commands.join('|')}) [^|\\n]*$`, 'gm'), (line) => onTerminal(line))
